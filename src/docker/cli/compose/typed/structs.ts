/** A project's structs, with fields in the order Go prints them (compose-go: types). */
import { newDict, type GoOutput } from '../../../../lib/go-compat/index.ts';
import type * as P from '../project.ts';
import { bool, float32, integer, text, type Codec } from './codec.ts';
import { always, embedded, listOf, mapOf, pointer, struct, type Field } from './collections.ts';
import {
  bytes,
  command,
  cpus,
  deviceCount,
  duration,
  fileMode,
  healthTest,
  hosts,
  labels,
  mapping,
  multiOptions,
  numberList,
  options,
  ssh,
  stringList,
  ulimit,
  variables,
} from './values.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

const int = integer('int');
const int64 = integer('int64');
const uint64 = integer('uint64');
const strings = listOf(text);
const shell: Field = { codec: command, isNullInJson: true };
const ulimits = mapOf<P.UlimitsConfig>(ulimit, { single: 0 });

const fileReference = struct<P.FileReferenceConfig>({
  source: text,
  target: text,
  uid: text,
  gid: text,
  mode: pointer(fileMode),
});
const fileReferences = listOf(fileReference);

const hook = struct<P.ServiceHook>({
  command: shell,
  image: text,
  user: text,
  privileged: bool,
  working_dir: text,
  environment: variables,
  per_replica: bool,
});

const build = struct<P.BuildConfig>({
  context: text,
  dockerfile: text,
  dockerfile_inline: text,
  entitlements: strings,
  args: variables,
  provenance: text,
  sbom: text,
  ssh,
  labels,
  cache_from: stringList,
  cache_to: stringList,
  no_cache: bool,
  no_cache_filter: stringList,
  additional_contexts: mapping,
  pull: bool,
  extra_hosts: hosts,
  isolation: text,
  network: text,
  target: text,
  secrets: fileReferences,
  shm_size: bytes,
  tags: stringList,
  ulimits,
  platforms: stringList,
  privileged: bool,
});

const develop = struct<P.DevelopConfig>({
  watch: listOf(
    struct<P.Trigger>({
      path: always(text),
      action: always(text),
      target: text,
      exec: embedded(hook),
      include: strings,
      ignore: strings,
      initial_sync: bool,
    }),
  ),
});

/** Declares a field that has no name tag in Go, and so appears in JSON under its Go name. */
const named = <T>(jsonName: string, codec: Codec<T>): Field => ({ ...always(codec), jsonName });
const throttles = listOf(
  struct<P.ThrottleDevice>({ path: named('Path', text), rate: named('Rate', bytes) }),
);
const blkio = struct<P.BlkioConfig>({
  weight: integer('uint16'),
  weight_device: listOf(
    struct({ path: named('Path', text), weight: named('Weight', integer('uint16')) }),
  ),
  device_read_bps: throttles,
  device_read_iops: throttles,
  device_write_bps: throttles,
  device_write_iops: throttles,
});

const devices = listOf(
  struct<P.DeviceRequest>({
    capabilities: strings,
    driver: text,
    count: deviceCount,
    device_ids: strings,
    options: mapping,
  }),
);

const update = struct<P.UpdateConfig>({
  parallelism: pointer(uint64),
  delay: duration,
  failure_action: text,
  monitor: duration,
  max_failure_ratio: float32,
  order: text,
});
const resource = struct<P.Resource>({
  cpus,
  memory: bytes,
  pids: int64,
  devices,
  generic_resources: listOf(
    struct({
      discrete_resource_spec: pointer(struct({ kind: always(text), value: always(int64) })),
    }),
  ),
});
const deploy = struct<P.DeployConfig>({
  mode: text,
  replicas: pointer(int),
  labels,
  update_config: pointer(update),
  rollback_config: pointer(update),
  resources: embedded(struct({ limits: pointer(resource), reservations: pointer(resource) })),
  restart_policy: pointer(
    struct<P.RestartPolicy>({
      condition: text,
      delay: pointer(duration),
      max_attempts: pointer(uint64),
      window: pointer(duration),
    }),
  ),
  placement: embedded(
    struct<P.Placement>({
      constraints: strings,
      preferences: listOf(struct({ spread: text })),
      max_replicas_per_node: uint64,
    }),
  ),
  endpoint_mode: text,
});

const healthcheck = struct<P.HealthCheckConfig>({
  test: healthTest,
  timeout: pointer(duration),
  interval: pointer(duration),
  retries: pointer(uint64),
  start_period: pointer(duration),
  start_interval: pointer(duration),
  disable: bool,
});

const attachment = struct<P.ServiceNetworkConfig>({
  aliases: strings,
  driver_opts: options,
  gw_priority: int,
  interface_name: text,
  ipv4_address: text,
  ipv6_address: text,
  link_local_ips: strings,
  mac_address: text,
  priority: int,
});

const port = struct<P.ServicePortConfig>({
  name: text,
  mode: text,
  host_ip: text,
  target: integer('uint32'),
  published: text,
  protocol: text,
  app_protocol: text,
});

const volumeMount = struct<P.ServiceVolumeConfig>({
  type: text,
  source: text,
  target: text,
  read_only: bool,
  consistency: text,
  bind: pointer(
    struct({
      selinux: text,
      propagation: text,
      create_host_path: {
        ...bool,
        isZero: (value: boolean) => value === inRelease(COMPOSE_LOADER).createsHostPaths,
      },
      recursive: text,
    }),
  ),
  volume: pointer(struct({ labels: mapping, nocopy: bool, subpath: text })),
  tmpfs: pointer(struct({ size: bytes, mode: integer('uint32') })),
  image: pointer(struct({ subpath: text })),
});

const envFileStruct = struct<P.EnvFile>({ path: text, required: always(bool), format: text });
/** Codec for an `env_file` entry. In YAML, an entry with `required: true` is printed as just its path. */
const envFile: Codec<P.EnvFile> = {
  decode: (value, place, flaws) => envFileStruct.decode(value, place, flaws),
  isZero: () => false,
  yaml: ({ path, required }) =>
    required
      ? path
      : new Map<string, GoOutput>([
          ['path', path],
          ['required', required],
        ]),
  json: (value) => (value.required ? value.path : envFileStruct.json(value)),
};

const dependency = struct<P.ServiceDependency>({
  condition: text,
  restart: bool,
  required: always(bool),
});

const serviceFields = {
  profiles: strings,
  annotations: mapping,
  attach: pointer(bool),
  build: pointer(build),
  develop: pointer(develop),
  blkio_config: pointer(blkio),
  cap_add: strings,
  cap_drop: strings,
  cgroup_parent: text,
  cgroup: text,
  cpu_count: int64,
  cpu_percent: float32,
  cpu_period: int64,
  cpu_quota: int64,
  cpu_rt_period: int64,
  cpu_rt_runtime: int64,
  cpus: float32,
  cpuset: text,
  cpu_shares: int64,
  command: shell,
  configs: fileReferences,
  container_name: text,
  credential_spec: pointer(
    struct<P.CredentialSpecConfig>({ config: text, file: text, registry: text }),
  ),
  depends_on: mapOf(dependency, null),
  deploy: pointer(deploy),
  device_cgroup_rules: strings,
  devices: listOf(struct<P.DeviceMapping>({ source: text, target: text, permissions: text })),
  dns: stringList,
  dns_opt: strings,
  dns_search: stringList,
  dockerfile: text,
  domainname: text,
  entrypoint: shell,
  provider: pointer(struct<P.ServiceProviderConfig>({ type: text, options: multiOptions })),
  environment: variables,
  env_file: listOf(envFile),
  expose: numberList,
  extends: pointer(struct<P.ExtendsConfig>({ file: text, service: text })),
  external_links: strings,
  extra_hosts: hosts,
  group_add: strings,
  gpus: devices,
  hostname: text,
  healthcheck: pointer(healthcheck),
  image: text,
  init: pointer(bool),
  ipc: text,
  isolation: text,
  labels,
  label_file: strings,
  links: strings,
  logging: pointer(struct<P.LoggingConfig>({ driver: text, options })),
  log_driver: text,
  log_opt: options,
  mem_limit: bytes,
  mem_reservation: bytes,
  memswap_limit: bytes,
  mem_swappiness: bytes,
  mac_address: text,
  models: mapOf(struct<P.ServiceModelConfig>({ endpoint_var: text, model_var: text }), null),
  net: text,
  network_mode: text,
  networks: mapOf(attachment, null),
  oom_kill_disable: bool,
  oom_score_adj: int64,
  pid: text,
  pids_limit: int64,
  platform: text,
  ports: listOf(port),
  privileged: bool,
  pull_policy: text,
  read_only: bool,
  restart: text,
  runtime: text,
  scale: pointer(int),
  secrets: fileReferences,
  security_opt: strings,
  shm_size: bytes,
  stdin_open: bool,
  stop_grace_period: pointer(duration),
  stop_signal: text,
  storage_opt: options,
  sysctls: mapping,
  tmpfs: stringList,
  tty: bool,
  ulimits,
  use_api_socket: bool,
  user: text,
  userns_mode: text,
  uts: text,
  volume_driver: text,
  volumes: listOf(volumeMount),
  volumes_from: strings,
  working_dir: text,
  pre_start: listOf(hook),
  post_start: listOf(hook),
  pre_stop: listOf(hook),
};
export const service = struct<P.ServiceConfig>(serviceFields);

export const network = struct<P.NetworkConfig>({
  name: text,
  driver: text,
  driver_opts: options,
  ipam: embedded(
    struct({
      driver: text,
      config: listOf(
        struct({ subnet: text, gateway: text, ip_range: text, aux_addresses: mapping }),
      ),
      options: {
        ...mapping,
        decode: (...given) =>
          inRelease(COMPOSE_LOADER).knowsNewKeys ? mapping.decode(...given) : undefined,
      },
    }),
  ),
  external: bool,
  internal: bool,
  attachable: bool,
  labels,
  enable_ipv4: pointer(bool),
  enable_ipv6: pointer(bool),
});

export const volume = struct<P.VolumeConfig>({
  name: text,
  driver: text,
  driver_opts: options,
  external: bool,
  labels,
});

const fileObject = struct<P.FileObjectConfig>({
  name: text,
  file: text,
  environment: text,
  content: text,
  external: bool,
  labels,
  driver: text,
  driver_opts: options,
  template_driver: text,
});

/**
 * Creates a codec for secrets and configs that doesn't print their content if it came from an environment
 * variable.
 */
function guarded(isHidden: (value: P.FileObjectConfig) => boolean): Codec<P.FileObjectConfig> {
  const seen = (value: P.FileObjectConfig) => (isHidden(value) ? { ...value, content: '' } : value);
  return {
    zero: fileObject.zero,
    decode: (value, place, flaws) => fileObject.decode(value, place, flaws),
    isZero: () => false,
    yaml: (value) => fileObject.yaml(seen(value)),
    json: (value) => fileObject.json(seen(value)),
  };
}
export const secret = guarded(() => true);
export const config = guarded(({ environment }) => Boolean(environment));

const model = struct<P.ModelConfig>({
  name: text,
  model: text,
  context_size: int,
  runtime_flags: strings,
});

/** A project's sections, in print order. */
export const SECTIONS = {
  services: mapOf(service, null),
  networks: mapOf(network, newDict() as P.NetworkConfig),
  volumes: mapOf(volume, newDict() as P.VolumeConfig),
  secrets: mapOf(secret, newDict() as P.FileObjectConfig),
  configs: mapOf(config, newDict() as P.FileObjectConfig),
  models: mapOf(model, newDict() as P.ModelConfig),
} as const;
