/** The version 3 Compose file schema: docker/cli's JSON schemas (cli/compose/schema/data) as a table. */

export interface Rule {
  /** JSON types, in the schema's order. */
  readonly types: readonly string[];
  readonly fields?: Readonly<Record<string, Rule>>;
  /** Rule for list items, and for the values of mappings with user-defined keys. */
  readonly items?: Rule;
  /** Exactly one of these rules must match. */
  readonly oneOf?: readonly Rule[];
  /** For objects with a fixed set of fields: if true, unknown fields are ignored. */
  readonly open?: true;
  /** The version in which an object that had a fixed set of fields became open. */
  readonly openSince?: number;
  /** The first version that allows `x-` fields in the object. */
  readonly extensionsSince?: number;
  readonly minimum?: number;
  readonly required?: readonly string[];
  /** For strings: the value must parse as a Go duration. */
  readonly format?: 'duration';
  /** The only allowed strings. */
  readonly values?: readonly string[];
  /** For lists: items must be unique. */
  readonly unique?: true;
  /** For mappings: user-defined keys must be valid names. */
  readonly named?: true;
  /** The first Compose file version that supports the setting; 33 means 3.3. */
  readonly since?: number;
}

const of = (...types: string[]): Rule => ({ types });
const S = of('string');
const I = of('integer');
const N = of('number');
const B = of('boolean');
const SI = of('string', 'number');
const list = (items: Rule): Rule => ({ types: ['array'], items });
const map = (items: Rule, ...more: string[]): Rule => ({ types: ['object', ...more], items });
const struct = (fields: Record<string, Rule>, ...more: string[]): Rule => ({
  types: ['object', ...more],
  fields,
});
const one = (...oneOf: Rule[]): Rule => ({ types: [], oneOf });
const since = (version: number, rule: Rule): Rule => ({ ...rule, since: version });
const open = (rule: Rule): Rule => ({ ...rule, open: true });
const extensible = (rule: Rule, version = 37): Rule => ({ ...rule, extensionsSince: version });

const WORDS = list(S);
const LIST: Rule = { ...WORDS, unique: true };
const STRING_OR_LIST = one(S, LIST);
const COMMAND = one(S, WORDS);
const LIST_OR_DICT = one(map(of('string', 'number', 'null')), LIST);
const DURATION: Rule = { types: ['string'], format: 'duration' };

const updateConfig = struct({
  parallelism: I,
  delay: DURATION,
  failure_action: S,
  monitor: DURATION,
  max_failure_ratio: N,
  order: since(34, { types: ['string'], values: ['start-first', 'stop-first'] }),
});
const generic = list(struct({ discrete_resource_spec: struct({ kind: S, value: N }) }));
const deploy = struct(
  {
    mode: S,
    endpoint_mode: since(32, S),
    replicas: I,
    labels: LIST_OR_DICT,
    rollback_config: since(37, updateConfig),
    update_config: updateConfig,
    resources: struct({
      limits: struct({ cpus: S, memory: S, pids: since(39, I) }),
      reservations: struct({ cpus: S, memory: S, generic_resources: since(35, generic) }),
    }),
    restart_policy: struct({
      condition: S,
      delay: DURATION,
      max_attempts: I,
      window: DURATION,
    }),
    placement: struct({
      constraints: WORDS,
      preferences: since(33, list(struct({ spread: S }))),
      max_replicas_per_node: since(38, I),
    }),
  },
  'null',
);
const ports: Rule = {
  types: ['array'],
  unique: true,
  items: one(
    { types: ['number'] },
    { types: ['string'] },
    since(32, struct({ mode: S, target: I, published: I, protocol: S })),
  ),
};
const fileReference = list(one(S, open(struct({ source: S, target: S, uid: S, gid: S, mode: N }))));
const volumes: Rule = {
  types: ['array'],
  items: one(S, {
    since: 32,
    ...struct({
      type: S,
      source: S,
      target: S,
      read_only: B,
      consistency: S,
      bind: open(struct({ propagation: S })),
      // The schema doesn't name `subpath`, but lets it through to the loader.
      volume: open(struct({ nocopy: B })),
      tmpfs: since(36, open(struct({ size: { ...I, minimum: 0 } }))),
    }),
    required: ['type'],
  }),
};
const healthcheck = struct({
  disable: B,
  interval: DURATION,
  retries: N,
  test: COMMAND,
  timeout: DURATION,
  start_period: since(34, DURATION),
  start_interval: since(42, DURATION),
});
const build = one(S, {
  ...struct({
    context: S,
    dockerfile: S,
    args: LIST_OR_DICT,
    labels: since(33, LIST_OR_DICT),
    cache_from: since(32, LIST),
    network: since(34, S),
    target: since(34, S),
    shm_size: since(35, of('integer', 'string')),
    extra_hosts: since(39, LIST_OR_DICT),
  }),
  openSince: 41,
});
const attachment = struct(
  { aliases: LIST, driver_opts: since(43, map(SI)), ipv4_address: S, ipv6_address: S },
  'null',
);

const service = struct({
  build,
  cap_add: LIST,
  cap_drop: LIST,
  cgroupns_mode: since(39, S),
  cgroup_parent: S,
  command: COMMAND,
  configs: since(33, fileReference),
  container_name: S,
  credential_spec: since(33, struct({ config: since(38, S), file: S, registry: S })),
  depends_on: LIST,
  deploy,
  devices: LIST,
  dns: STRING_OR_LIST,
  dns_search: STRING_OR_LIST,
  domainname: S,
  entrypoint: COMMAND,
  env_file: STRING_OR_LIST,
  environment: LIST_OR_DICT,
  expose: { ...list(SI), unique: true },
  external_links: LIST,
  extra_hosts: LIST_OR_DICT,
  healthcheck,
  hostname: S,
  image: S,
  init: since(37, B),
  ipc: S,
  isolation: since(35, S),
  labels: LIST_OR_DICT,
  links: LIST,
  logging: struct({ driver: S, options: map(of('string', 'number', 'null')) }),
  mac_address: S,
  network_mode: S,
  networks: one(LIST, map(attachment)),
  oom_score_adj: since(43, I),
  pid: of('string', 'null'),
  ports,
  privileged: B,
  read_only: B,
  restart: S,
  secrets: since(31, fileReference),
  security_opt: LIST,
  shm_size: SI,
  stdin_open: B,
  stop_grace_period: DURATION,
  stop_signal: S,
  sysctls: LIST_OR_DICT,
  tmpfs: STRING_OR_LIST,
  tty: B,
  ulimits: map(one(I, { ...struct({ hard: I, soft: I }), required: ['soft', 'hard'] })),
  user: S,
  userns_mode: S,
  volumes,
  working_dir: S,
});

const external = struct({ name: S }, 'boolean');
const options = map(of('string', 'number'));
const network = struct(
  {
    name: since(35, S),
    driver: S,
    driver_opts: options,
    ipam: struct({
      driver: S,
      config: list(struct({ subnet: S })),
    }),
    external,
    internal: B,
    attachable: since(32, B),
    labels: LIST_OR_DICT,
  },
  'null',
);
const volume = struct(
  { name: since(34, S), driver: S, driver_opts: options, external, labels: LIST_OR_DICT },
  'null',
);
const file = struct({
  name: since(35, S),
  file: S,
  external: open(external),
  labels: LIST_OR_DICT,
  template_driver: since(38, S),
});
const secret = struct({ ...file.fields, driver: since(38, S), driver_opts: since(38, options) });

const named = (items: Rule): Rule => ({ ...map(extensible(items)), named: true });

const root = struct({
  version: S,
  services: named(service),
  networks: named(network),
  volumes: named(volume),
  secrets: since(31, named(secret)),
  configs: since(33, named(file)),
});

export const COMPOSE = extensible(root, 34);
