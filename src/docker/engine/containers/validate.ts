/**
 * Validation of a create request (moby `daemon/container.go: verifyContainerSettings`, `daemon_unix.go`,
 * `runconfig`). It checks only the request itself; images, taken names and networks are checked later.
 */
import { isApiError, RESTART_POLICIES, type ApiError } from '../../../api/index.ts';
import {
  ALLOWS_READ_ONLY_ANONYMOUS_VOLUME,
  CHECKS_NAMESPACES_EARLY,
  MOUNTS_PARTS,
  type ByRelease,
} from '../../../api/versions/index.ts';
import { CAPABILITIES } from '../../../linux/kernel/index.ts';
import { logConfigOf, type DaemonSettings } from '../settings.ts';
import { refuseVolumeName } from '../volumes/volumes.ts';
import { validateLogging } from './log-drivers.ts';
import { parseBind, parseMount, withDriver, type MountSpec } from './mount-specs.ts';
import { parseSignal } from './signal-names.ts';
import { namespaceFlaw, validateModes } from './validate-modes.ts';
import { validateResources, type Hardware } from './validate-resources.ts';
import type { CreateRequest, HostConfig, PortBinding } from './host-config.ts';

/** The part of a daemon that validation depends on. */
export interface Validator {
  readonly settings: DaemonSettings;
  readonly kernel: Hardware;
  inRelease<T>(difference: ByRelease<T>): T;
}

const NAME = /^\/?[a-zA-Z0-9][a-zA-Z0-9_.-]+$/;
const CAPABILITY_NAMES: readonly string[] = [...CAPABILITIES, 'ALL'];

function bad(message: string, status = 400): ApiError {
  return { status, message };
}

/** The containerd image store ignores storage options. */
export function validateRequest(
  daemon: Validator,
  request: CreateRequest,
  ignoresStorageOptions: boolean,
): ApiError | undefined {
  const given = request.HostConfig;
  const flaw = validateModes(request) ?? validateConfig(request);
  if (flaw || !given) return flaw;
  const host = {
    ...given,
    LogConfig: logConfigOf(daemon.settings, given),
    ...(ignoresStorageOptions && { StorageOpt: {} }),
  };
  return (
    validateHostConfig(host, daemon.kernel) ??
    (daemon.inRelease(CHECKS_NAMESPACES_EARLY) ? namespaceFlaw(given) : undefined)
  );
}

export function validateName(name: string): ApiError | undefined {
  if (NAME.test(name)) return undefined;
  return bad(`Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`);
}

/** The mounts that the request itself names. No two of them may have the same target. */
export function requestedMounts(
  daemon: Validator,
  host: Partial<HostConfig>,
): MountSpec[] | ApiError {
  const byTarget = new Map<string, MountSpec>();
  const duplicate = ({ target }: MountSpec) => bad(`Duplicate mount point: ${target}`);
  for (const text of host.Binds ?? []) {
    const spec = parseBind(text);
    if (isApiError(spec)) return spec;
    const named = spec.kind === 'volume' && spec.source !== '';
    const badName = named ? refuseVolumeName(spec.source) : undefined;
    if (badName) return badName;
    if (byTarget.has(spec.target)) return duplicate(spec);
    byTarget.set(spec.target, withDriver(spec, host));
  }
  for (const target of Object.keys(host.Tmpfs ?? {}))
    if (!target.startsWith('/'))
      return bad(`invalid mount path: '${target}' mount path must be absolute`);
  for (const mount of host.Mounts ?? []) {
    const spec = parseMount(
      mount,
      daemon.inRelease(MOUNTS_PARTS),
      daemon.inRelease(ALLOWS_READ_ONLY_ANONYMOUS_VOLUME),
    );
    if (isApiError(spec)) return spec;
    if (byTarget.has(spec.target)) return duplicate(spec);
    byTarget.set(spec.target, spec);
  }
  return [...byTarget.values()];
}

function validateConfig(request: CreateRequest): ApiError | undefined {
  const dir = request.WorkingDir ?? '';
  if (dir !== '' && !dir.startsWith('/'))
    return bad(`the working directory '${dir}' is invalid, it needs to be an absolute path`);
  const signal = request.StopSignal ?? '';
  if (signal !== '' && parseSignal(signal) === undefined) return bad(`Invalid signal: ${signal}`);
  for (const entry of request.Env ?? [])
    if (entry === '' || entry.startsWith('=')) return bad(`invalid environment variable: ${entry}`);
  return validateHealth(request);
}

function validateHealth(request: CreateRequest): ApiError | undefined {
  const check = request.Healthcheck;
  if (!check) return undefined;
  for (const key of ['Interval', 'Timeout', 'StartPeriod', 'StartInterval'] as const) {
    const value = check[key] ?? 0;
    if (value !== 0 && value < 1_000_000)
      return bad(`${key} in Healthcheck cannot be less than 1ms`);
  }
  if ((check.Retries ?? 0) < 0) return bad('Retries in Healthcheck cannot be negative');
  return undefined;
}

function validateHostConfig(host: Partial<HostConfig>, hardware: Hardware): ApiError | undefined {
  return (
    validateIsolation(host) ??
    validateRestart(host.RestartPolicy, host.AutoRemove ?? false) ??
    validatePorts(host.PortBindings) ??
    validateResources(host, hardware) ??
    validateOptions(host) ??
    validateLogging(host)
  );
}

function validateIsolation(host: Partial<HostConfig>): ApiError | undefined {
  const isolation = host.Isolation ?? '';
  if (!['', 'default'].includes(isolation.toLowerCase()))
    return bad(`Invalid isolation: "${isolation}" - linux only supports 'default'`, 500);
  return undefined;
}

export function validateRestart(
  policy: HostConfig['RestartPolicy'] | undefined,
  autoRemove: boolean,
): ApiError | undefined {
  const name = policy?.Name ?? '';
  const count = policy?.MaximumRetryCount ?? 0;
  if (['always', 'unless-stopped', 'no'].includes(name) && count !== 0)
    return bad(`maximum retry count cannot be used with restart policy '${name}'`);
  if (name === 'on-failure' && count < 0) return bad('maximum retry count cannot be negative');
  if (name !== '' && !RESTART_POLICIES.includes(name))
    return bad(`invalid restart policy '${name}'`);
  if (autoRemove && name !== '' && name !== 'no')
    return bad("can't create 'AutoRemove' container with restart policy");
  return undefined;
}

function validatePorts(
  bindings: Record<string, Partial<PortBinding>[] | null> | null | undefined,
): ApiError | undefined {
  for (const key of Object.keys(bindings ?? {})) {
    const [port = ''] = key.split('/');
    if (port !== '' && !/^\d+$/.test(port)) return bad(`invalid port specification: "${port}"`);
  }
  for (const list of Object.values(bindings ?? {})) {
    for (const { HostPort: port = '' } of list ?? []) {
      const [low = '', high = low] = port.split('-');
      const isNumber = (text: string) => /^\d+$/.test(text) && Number(text) <= 65535;
      if (port !== '' && !(isNumber(low) && isNumber(high)))
        return bad(`invalid port specification: "${port}"`);
    }
  }
  return undefined;
}

function validateOptions(host: Partial<HostConfig>): ApiError | undefined {
  if ((host.ShmSize ?? 0) < 0) return bad('SHM size can not be less than 0');
  const score = host.OomScoreAdj ?? 0;
  if (score < -1000 || score > 1000)
    return bad(`Invalid value ${score}, range for oom score adj is [-1000, 1000]`);
  const runtime = host.Runtime ?? '';
  if (!['', 'runc', 'io.containerd.runc.v2', 'io.containerd.runtime.v1.linux'].includes(runtime))
    return bad(`Unknown runtime specified ${runtime}`);
  for (const field of ['CapAdd', 'CapDrop'] as const) {
    for (const name of host[field] ?? []) {
      const upper = name.toUpperCase().replace(/^CAP_/, '');
      if (!CAPABILITY_NAMES.includes(upper))
        return bad(`invalid ${field}: unknown capability: "CAP_${upper}"`);
    }
  }
  for (const entry of host.ExtraHosts ?? [])
    if (!/^[^:]+:.+$/.test(entry)) return bad(`bad format for add-host: "${entry}"`);
  for (const option of host.SecurityOpt ?? [])
    if (securityFlaw(option)) return bad(securityFlaw(option)!, 500);
  if (host.StorageOpt && Object.keys(host.StorageOpt).length > 0) {
    const text = "supported only for overlay over xfs with 'pquota' mount option";
    return bad(`--storage-opt is ${text}`, 500);
  }
  return undefined;
}

/** Returns the error message for an invalid `--security-opt` (moby's `parseSecurityOpt`). */
function securityFlaw(option: string): string | undefined {
  if (option === 'no-new-privileges' || option === 'disable') return undefined;
  const match = /^([^=:]*)[=:](.*)$/s.exec(option);
  const quoted = JSON.stringify(option);
  if (!match) return `invalid --security-opt 1: ${quoted}`;
  const [, key, value] = match;
  if (key === 'no-new-privileges')
    return /^(1|t|T|true|TRUE|True|0|f|F|false|FALSE|False)$/.test(value!)
      ? undefined
      : `invalid --security-opt 2: ${quoted}`;
  return ['label', 'apparmor', 'seccomp'].includes(key!)
    ? undefined
    : `invalid --security-opt 2: ${quoted}`;
}
