/** Checks of the daemon's settings, with dockerd's error messages. */
import { compareVersions } from '../../../api/index.ts';
import { API, MINIMUM_API_SOURCES, valueIn, type Release } from '../../../api/versions/index.ts';
import { logConfigOf, validateLogging, type DaemonSettings } from '../../../docker/engine/index.ts';
import { parseRamSize } from '../../../lib/go-compat/index.ts';
import { parseCidr } from '../../../linux/kernel/index.ts';
import { LOG_LEVELS } from '../journal.ts';
import { CONFIG_FILE } from '../socket/daemon-config.ts';

/** Yields an error for each invalid setting, for `dockerd --validate` and reloads (moby `config.Validate`). */
export function* settingsErrors(settings: DaemonSettings): Generator<string, void> {
  const { 'log-level': level, 'log-format': format, mtu = 0 } = settings;
  if (level && !LOG_LEVELS.includes(level.toLowerCase())) yield `invalid logging level: ${level}`;
  if (format && format !== 'text' && format !== 'json') yield `invalid log format: ${format}`;
  for (const label of settings.labels ?? [])
    if (!label.includes('=')) yield `bad attribute format: ${label}`;
  if (mtu < 0) yield `invalid default MTU: ${mtu}`;
  for (const mirror of settings['registry-mirrors'] ?? [])
    if (!mirror.includes('://'))
      yield `invalid mirror: no scheme specified for "${mirror}": must use either 'https://' or 'http://'`;
  for (const option of settings['exec-opts'] ?? [])
    if (!/.=./.test(option)) yield `invalid exec-opt (${option}): must be formatted 'opt=value'`;
  const { 'default-ipc-mode': ipc, 'default-cgroupns-mode': cgroups } = settings;
  if (ipc && ipc !== 'private' && ipc !== 'shareable')
    yield `default IPC mode setting (${ipc}) is invalid; use "shareable" or "private"`;
  if (cgroups && cgroups !== 'private' && cgroups !== 'host')
    yield `invalid default cgroup namespace (${cgroups}): use "host" or "private"`;
}

/** Errors for values that have the right JSON type but can't be parsed. */
export function* parseErrors(settings: DaemonSettings): Generator<string, void> {
  const { dns = [], ip, 'host-gateway-ip': gateway, 'default-shm-size': shm } = settings;
  for (const address of [...dns, ip, gateway, ...(settings['host-gateway-ips'] ?? [])])
    if (address && !/:.*:/.test(address) && !parseCidr(`${address}/32`))
      yield `invalid IP address: ${address}`;
  for (const pool of settings['default-address-pools'] ?? []) {
    const base = pool.base || '';
    if (!base.includes(':') && !parseCidr(base))
      yield `netip.ParsePrefix("${base}"): ${base.includes('/') ? 'unable to parse IP' : "no '/'"}`;
  }
  if (shm && parseRamSize(shm) === undefined) yield `invalid size: '${shm}'`;
}

/** Errors that dockerd finds only when it starts (moby `NewDaemon`). */
export function* startErrors(settings: DaemonSettings): Generator<string, void> {
  const { bridge, bip, 'default-runtime': runtime, 'storage-driver': driver = '' } = settings;
  if (bridge && bip)
    yield 'You specified -b & --bip, mutually exclusive options. Please specify only one';
  if (settings.icc === false && settings.iptables === false)
    yield 'You specified --iptables=false with --icc=false. ICC=false uses iptables to function. Please set --icc or --iptables to true';
  if (runtime && runtime !== 'runc' && !runtime.includes('.') && !settings.runtimes?.[runtime])
    yield `specified default runtime '${runtime}' does not exist`;
  const log = settings['log-opts'] && validateLogging({ LogConfig: logConfigOf(settings, {}) });
  if (log) yield `failed to set log opts: failed to set log opts: ${log.message}`;
  if (!/^(|overlay(2|fs)?|fuse-overlayfs|vfs|btrfs|zfs|aufs|devicemapper)$/.test(driver))
    yield `error initializing graphdriver: driver not supported: ${driver}`;
  const network = 'Error initializing network controller:';
  for (const [index, { base, size }] of (settings['default-address-pools'] ?? []).entries()) {
    const length = parseCidr(base)?.prefix.length;
    if (length !== undefined && !(size >= length && size <= 32))
      yield (
        `${network} error obtaining controller instance: could not construct local address space: ` +
        `network at index ${index} (&{${base} ${size || 0}}) has a smaller prefix (/${length}) than the target size of that pool (/${size || 0})`
      );
  }
  for (const key of ['bip', 'fixed-cidr'] as const)
    if (settings[key] && !parseCidr(settings[key]))
      yield `${network} parse ${key} failed: invalid CIDR address: ${settings[key]}`;
}

const LOWEST_API = '1.24';

function apiVersionError(version: string | undefined, release: Release): string | undefined {
  const highest = valueIn(release, API).version;
  if (version === undefined) return undefined;
  if (/^v/i.test(version)) return 'API version must be provided without "v" prefix';
  if (compareVersions(version, LOWEST_API) < 0)
    return `minimum supported API version is ${LOWEST_API}: ${version}`;
  return compareVersions(version, highest) > 0
    ? `maximum supported API version is ${highest}: ${version}`
    : undefined;
}

/** The error in `DOCKER_MIN_API_VERSION` or `min-api-version` (moby `ValidateMinAPIVersion`). */
export function minimumApiError(
  { 'min-api-version': variable }: DaemonSettings,
  { 'min-api-version': setting }: DaemonSettings,
  release: Release,
): string | undefined {
  const ofVariable = apiVersionError(variable, release);
  if (ofVariable) return `invalid DOCKER_MIN_API_VERSION: ${ofVariable}`;
  if (setting !== undefined && !valueIn(release, MINIMUM_API_SOURCES).includes('file'))
    return `unable to configure the Docker daemon with file ${CONFIG_FILE}: the following directives don't match any configuration option: min-api-version`;
  return apiVersionError(setting, release);
}
