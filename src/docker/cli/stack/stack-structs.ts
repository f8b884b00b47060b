/**
 * The structs of a stack's Compose file, with fields in the order Go prints them (docker/cli:
 * cli/compose/types).
 */
import { newDict, type GoOutput } from '../../../lib/go-compat/index.ts';
import { longPorts, shortVolume } from './decode.ts';
import { hostsOf } from './values.ts';
import { goText, type Tree, type TreeDict } from '../compose/model/tree.ts';
import { bool, float32, integer, text, type Codec } from '../compose/typed/codec.ts';
import { listOf, mapOf, pointer, struct, type Fields } from '../compose/typed/collections.ts';
import {
  bytes,
  command,
  duration,
  healthTest,
  labels,
  mapping,
  numberList,
  options,
  stringList,
  ulimit,
  variables,
} from '../compose/typed/values.ts';

const uint32 = integer('uint32');
const uint64 = integer('uint64');
const int64 = integer('int64');
const strings = listOf(text);

/** Wraps a codec so that it expands short syntax to long syntax before decoding. */
function widened<T>(codec: Codec<T>, widen: (value: Tree) => Tree): Codec<T> {
  return {
    zero: codec.zero as T,
    decode: (value, place, flaws) => codec.decode(widen(value), place, flaws),
    isZero: (value) => codec.isZero(value),
    yaml: (value) => codec.yaml(value),
    json: (value) => codec.json(value),
  };
}

const named = (key: string) => (value: Tree) =>
  typeof value === 'string' ? dict({ [key]: value }) : value;
const dict = (fields: Readonly<Record<string, Tree>>): TreeDict => Object.assign(newDict(), fields);

const reference = widened(
  struct({ source: text, target: text, uid: text, gid: text, mode: pointer(uint32) }),
  named('source'),
);

const port = struct({ mode: text, target: uint32, published: uint32, protocol: text });
const ports = widened(listOf(port), (value) =>
  Array.isArray(value) ? value.flatMap(longPorts).map((item) => dict(item as TreeDict)) : value,
);

const volumeMount = widened(
  struct({
    type: text,
    source: text,
    target: text,
    read_only: bool,
    consistency: text,
    bind: pointer(struct({ propagation: text })),
    volume: pointer(struct({ nocopy: bool, subpath: text })),
    image: pointer(struct({ subpath: text })),
    tmpfs: pointer(struct({ size: int64 })),
    cluster: pointer(struct({})),
  }),
  (value) => (typeof value === 'string' ? dict(shortVolume(value) as TreeDict) : value),
);

const attachment = struct({
  aliases: strings,
  driver_opts: options,
  ipv4_address: text,
  ipv6_address: text,
});
const attachments = widened(mapOf(attachment, null), (value) =>
  Array.isArray(value)
    ? dict(Object.fromEntries(value.map((name) => [goText(name), null])))
    : value,
);

/** A list of `HOST:ADDRESS` entries. */
const hosts = widened(strings, hostsOf);

const update = struct({
  parallelism: pointer(uint64),
  delay: duration,
  failure_action: text,
  monitor: duration,
  max_failure_ratio: float32,
  order: text,
});

const discrete = struct({ kind: text, value: int64 });
const resources = struct({
  limits: pointer(struct({ cpus: text, memory: bytes, pids: int64 })),
  reservations: pointer(
    struct({
      cpus: text,
      memory: bytes,
      generic_resources: listOf(struct({ discrete_resource_spec: pointer(discrete) })),
    }),
  ),
});

const deploy = struct({
  mode: text,
  replicas: pointer(uint64),
  labels,
  update_config: pointer(update),
  rollback_config: pointer(update),
  resources,
  restart_policy: pointer(
    struct({
      condition: text,
      delay: pointer(duration),
      max_attempts: pointer(uint64),
      window: pointer(duration),
    }),
  ),
  placement: struct({
    constraints: strings,
    preferences: listOf(struct({ spread: text })),
    max_replicas_per_node: uint64,
  }),
  endpoint_mode: text,
});

const healthcheck = struct({
  test: healthTest,
  timeout: pointer(duration),
  interval: pointer(duration),
  retries: pointer(uint64),
  start_period: pointer(duration),
  start_interval: pointer(duration),
  disable: bool,
});

const build = widened(
  struct({
    context: text,
    dockerfile: text,
    args: variables,
    labels,
    cache_from: stringList,
    extra_hosts: hosts,
    network: text,
    target: text,
  }),
  named('context'),
);

/** The codec for a service's `command` and `entrypoint`. In a stack file, an empty command counts as unset. */
const shell: Codec<readonly string[]> = { ...command, isZero: (value) => value.length === 0 };

const service = struct({
  build,
  cap_add: strings,
  cap_drop: strings,
  cgroupns_mode: text,
  cgroup_parent: text,
  command: shell,
  configs: listOf(reference),
  container_name: text,
  credential_spec: struct({ config: text, file: text, registry: text }),
  depends_on: strings,
  deploy,
  devices: strings,
  dns: stringList,
  dns_search: stringList,
  domainname: text,
  entrypoint: shell,
  environment: variables,
  env_file: stringList,
  expose: numberList,
  external_links: strings,
  extra_hosts: hosts,
  hostname: text,
  healthcheck: pointer(healthcheck),
  image: text,
  init: pointer(bool),
  ipc: text,
  isolation: text,
  labels,
  links: strings,
  logging: pointer(struct({ driver: text, options })),
  mac_address: text,
  network_mode: text,
  networks: attachments,
  pid: text,
  ports,
  privileged: bool,
  read_only: bool,
  restart: text,
  secrets: listOf(reference),
  security_opt: strings,
  shm_size: text,
  stdin_open: bool,
  stop_grace_period: pointer(duration),
  stop_signal: text,
  sysctls: mapping,
  tmpfs: stringList,
  tty: bool,
  ulimits: mapOf(ulimit, null),
  user: text,
  userns_mode: text,
  volumes: listOf(volumeMount),
  working_dir: text,
});

const driven = { name: text, driver: text, driver_opts: options } satisfies Fields;
const file = struct({
  name: text,
  file: text,
  external: bool,
  labels,
  driver: text,
  driver_opts: options,
  template_driver: text,
});

const section = (codec: Codec<object>) => mapOf<object>(codec, newDict());

export const STACK_SECTIONS: Readonly<
  Record<string, { decode: Codec['decode']; yaml: (value: never) => GoOutput }>
> = {
  services: section(service as Codec<object>),
  networks: section(
    struct<object>({
      ...driven,
      ipam: struct({ driver: text, config: listOf(struct({ subnet: text })) }),
      external: bool,
      internal: bool,
      attachable: bool,
      labels,
    }),
  ),
  volumes: section(struct<object>({ ...driven, external: bool, labels })),
  secrets: section(file as Codec<object>),
  configs: section(file as Codec<object>),
};
