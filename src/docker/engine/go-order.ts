/**
 * Config serialization that matches Go's JSON encoder: fields in struct order, map keys sorted, and empty
 * `omitempty` fields omitted (moby `api/types/container`).
 */
import { MOVED_FIELDS, valueIn, type Release } from '../../api/versions/index.ts';
import type { ContainerConfig } from '../content/index.ts';
import type { HostConfig } from './containers/host-config.ts';

const CONFIG_FIELDS =
  'Hostname Domainname User AttachStdin AttachStdout AttachStderr ExposedPorts? Tty OpenStdin ' +
  'StdinOnce Env Cmd Healthcheck? ArgsEscaped? Image Volumes WorkingDir Entrypoint ' +
  'NetworkDisabled? MacAddress? OnBuild Labels StopSignal? StopTimeout? Shell?';
const HOST_FIELDS =
  'Binds ContainerIDFile LogConfig NetworkMode PortBindings RestartPolicy AutoRemove VolumeDriver ' +
  'VolumesFrom Annotations? CapAdd CapDrop CgroupnsMode Dns DnsOptions DnsSearch ExtraHosts GroupAdd IpcMode ' +
  'Cgroup Links OomScoreAdj PidMode Privileged PublishAllPorts ReadonlyRootfs SecurityOpt ' +
  'StorageOpt? Tmpfs? UTSMode UsernsMode ShmSize Sysctls? Runtime? ConsoleSize Isolation ' +
  'CpuShares Memory NanoCpus CgroupParent BlkioWeight BlkioWeightDevice BlkioDeviceReadBps ' +
  'BlkioDeviceWriteBps BlkioDeviceReadIOps BlkioDeviceWriteIOps CpuPeriod CpuQuota ' +
  'CpuRealtimePeriod CpuRealtimeRuntime CpusetCpus CpusetMems Devices DeviceCgroupRules ' +
  'DeviceRequests KernelMemory KernelMemoryTCP MemoryReservation MemorySwap MemorySwappiness ' +
  'OomKillDisable PidsLimit Ulimits CpuCount CpuPercent IOMaximumIOps IOMaximumBandwidth Mounts? ' +
  'MaskedPaths ReadonlyPaths Init?';
/** Nested structs, whose fields API clients can send in any order. */
const NESTED_FIELDS: Readonly<Record<string, string>> = {
  Healthcheck: 'Test Interval Timeout StartPeriod StartInterval Retries',
  Ulimits: 'Name Hard Soft',
  Devices: 'PathOnHost PathInContainer CgroupPermissions',
  Mounts: 'Type Source Target ReadOnly Consistency',
};
/** Fields whose values are Go maps. */
const MAPS = [
  'Labels',
  'ExposedPorts',
  'Volumes',
  'PortBindings',
  'Tmpfs',
  'Sysctls',
  'StorageOpt',
];

/** Maximum nesting depth to process. The simulator's own API responses are never nested more deeply. */
const DEPTH_MAX = 20;

type Data = Readonly<Record<string, unknown>>;

/** Sorts the keys of a Go map. */
export function sorted<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, (value as Data)[key]])) as T;
}

/** Sorts keys at every depth, as if the value had passed through Go maps. */
export function sortedDeeply(value: unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null || depth > DEPTH_MAX) return value;
  if (Array.isArray(value)) return value.map((item) => sortedDeeply(item, depth + 1));
  const fields = Object.entries(sorted(value) as Data);
  return Object.fromEntries(fields.map(([key, item]) => [key, sortedDeeply(item, depth + 1)]));
}

function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return true;
  if (value === false || value === 0) return true;
  return typeof value === 'object' && Object.keys(value).length === 0;
}

function orderedField(name: string, value: unknown): unknown {
  if (MAPS.includes(name)) return sorted(value);
  const fields = NESTED_FIELDS[name];
  if (fields === undefined || typeof value !== 'object' || value === null) return value;
  const reorder = (struct: Data | null) => struct && { ...ordered(struct, fields, []), ...struct };
  return Array.isArray(value) ? value.map(reorder) : reorder(value as Data);
}

function ordered(data: Data, fields: string, keep: readonly string[]): Record<string, unknown> {
  const result: Record<string, unknown> = {};
  for (const field of fields.split(' ')) {
    const name = field.replace('?', '');
    const value = data[name];
    if (value === undefined) continue;
    if (field.endsWith('?') && isEmpty(value) && !keep.includes(name)) continue;
    result[name] = orderedField(name, value);
  }
  return result;
}

/**
 * Returns the config with its fields in the Go struct's order. Fields that are pointers in Go are kept even
 * when they point to a zero value.
 */
export function orderedConfig(config: ContainerConfig): Record<string, unknown> {
  return ordered(config as unknown as Data, CONFIG_FIELDS, ['StopTimeout']);
}

/** The names of the image config fields that belong to Docker's OCI image format. */
const OCI_FIELDS =
  'User ExposedPorts Env Entrypoint Cmd Volumes WorkingDir Labels StopSignal ArgsEscaped Healthcheck ' +
  'OnBuild Shell';

export function ociConfig(config: ContainerConfig): Record<string, unknown> {
  const told = OCI_FIELDS.split(' ').flatMap((name): [string, unknown][] => {
    const value = (config as unknown as Data)[name];
    return isEmpty(value) ? [] : [[name, orderedField(name, value)]];
  });
  return Object.fromEntries(told);
}

export function sortedConfig(config: ContainerConfig, defaults: Data): Record<string, unknown> {
  return sorted({ ...defaults, ...ociConfig(config) });
}

export function orderedHostConfig(host: HostConfig): Record<string, unknown> {
  const { LogConfig: log } = host;
  const data = { ...host, LogConfig: { Type: log.Type, Config: sorted(log.Config) } };
  return ordered(data, HOST_FIELDS, ['Init']);
}

/** Reorders a struct whose fields are in the order of Docker 20.10 for the given release. */
export function withMovedFields<T extends object>(release: Release, struct: T): T {
  const moved = valueIn(release, MOVED_FIELDS);
  const result: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(struct)) {
    result[name] = value;
    for (const next of moved[name] ?? []) if (next in struct) result[next] = (struct as Data)[next];
  }
  return result as T;
}
