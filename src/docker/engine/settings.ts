/** The daemon's validated settings, under their names in daemon.json, and their effect on containers. */
import type { Labels } from '../../api/index.ts';
import { parseRamSize } from '../../lib/go-compat/index.ts';
import type { HostConfig } from './containers/host-config.ts';

type TextKey =
  | 'bip'
  | 'data-root'
  | 'default-cgroupns-mode'
  | 'default-ipc-mode'
  | 'default-shm-size'
  | 'fixed-cidr'
  | 'host-gateway-ip'
  | 'http-proxy'
  | 'https-proxy'
  | 'ip'
  | 'log-driver'
  | 'log-format'
  | 'log-level'
  | 'metrics-addr'
  | 'min-api-version'
  | 'no-proxy'
  | 'swarm-default-advertise-addr'
  | 'tlscacert'
  | 'tlscert'
  | 'tlskey'
  | 'bridge'
  | 'default-runtime'
  | 'storage-driver';
type SwitchKey =
  | 'debug'
  | 'icc'
  | 'init'
  | 'ip-masq'
  | 'iptables'
  | 'live-restore'
  | 'no-new-privileges'
  | 'tls'
  | 'tlsverify'
  | 'validate';
type ListKey =
  | 'dns'
  | 'dns-opts'
  | 'dns-search'
  | 'exec-opts'
  | 'host-gateway-ips'
  | 'hosts'
  | 'insecure-registries'
  | 'labels'
  | 'node-generic-resources'
  | 'registry-mirrors';

export interface DaemonSettings extends Partial<
  Record<TextKey, string> & Record<SwitchKey, boolean> & Record<ListKey, readonly string[]>
> {
  readonly 'default-address-pools'?: readonly { readonly base: string; readonly size: number }[];
  readonly 'default-network-opts'?: Readonly<Record<string, Labels>>;
  readonly 'default-ulimits'?: Readonly<Record<string, { Soft?: number; Hard?: number } | null>>;
  readonly features?: Readonly<Record<string, boolean>>;
  readonly 'log-opts'?: Labels;
  readonly mtu?: number;
  readonly runtimes?: Readonly<Record<string, unknown>>;
}

/**
 * Adds the daemon's defaults to a new container's settings. They are stored with the container, so later changes
 * to the defaults don't affect it.
 */
export function withCreateDefaults(
  settings: DaemonSettings,
  host: HostConfig,
  given: Partial<HostConfig> = {},
): HostConfig {
  return {
    ...host,
    LogConfig: logConfigOf(settings, given),
    ShmSize: given.ShmSize || parseRamSize(settings['default-shm-size'] ?? '') || host.ShmSize,
    IpcMode: given.IpcMode || settings['default-ipc-mode'] || host.IpcMode,
    CgroupnsMode: given.CgroupnsMode || settings['default-cgroupns-mode'] || host.CgroupnsMode,
  };
}

/**
 * Returns a container's log driver and options. The daemon's `log-opts` apply only if the container uses the
 * default driver (moby `mergeAndVerifyLogConfig`).
 */
export function logConfigOf(
  settings: DaemonSettings,
  { LogConfig: own }: Partial<HostConfig>,
): HostConfig['LogConfig'] {
  const driver = settings['log-driver'] || 'json-file';
  const Type = own?.Type || driver;
  return { Type, Config: { ...(Type === driver ? settings['log-opts'] : {}), ...own?.Config } };
}

/** Adds the defaults that are looked up each time a container starts. */
export function withStartDefaults(settings: DaemonSettings, host: HostConfig): HostConfig {
  const limits = Object.entries(settings['default-ulimits'] ?? {})
    .filter(([name]) => !host.Ulimits?.some(({ Name }) => Name === name))
    .map(([Name, limit]) => ({ Name, Hard: limit?.Hard ?? 0, Soft: limit?.Soft ?? 0 }));
  if (limits.length > 0) host = { ...host, Ulimits: [...(host.Ulimits ?? []), ...limits] };
  const options = host.SecurityOpt ?? [];
  if (
    settings['no-new-privileges'] &&
    !options.some((option) => option.startsWith('no-new-privileges'))
  )
    host = { ...host, SecurityOpt: [...options, 'no-new-privileges'] };
  return host;
}
