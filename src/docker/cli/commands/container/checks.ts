/**
 * Client-side validation of the flags of `run` and `create`, with the client's error messages (docker/cli:
 * cli/command/container/opts.go: parse). If a check fails, no request is sent to the engine.
 */
import { BAD_PULL } from '../../../../api/versions/index.ts';
import { goQuote, decodeWholeJson, isJsonFailure } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { readUserFile } from '../../files.ts';
import type { FlagSet } from '../../flags.ts';
import { inRelease } from '../../release.ts';

/** Throws on the first invalid flag, checking in the same order as the real client. */
export function checkFlags(flags: FlagSet): void {
  const pull = flags.text('pull');
  const badPull = inRelease(BAD_PULL);
  if (badPull && !['always', 'missing', 'never', ''].includes(pull))
    throw new CliError(badPull(pull));
  const mac = flags.text('mac-address');
  if (mac !== '' && !isMac(mac)) throw new CliError(`${mac} is not a valid mac address`);
  const swappiness = flags.number('memory-swappiness');
  if (swappiness !== -1 && (swappiness < 0 || swappiness > 100))
    throw new CliError(`invalid value: ${swappiness}. Valid memory swappiness range is 0-100`);
}

/** Validates the container's namespace modes. */
export function checkModes(flags: FlagSet): void {
  const pid = flags.text('pid');
  if (!['', 'host'].includes(pid) && !/^container:[^:]+$/.test(pid))
    throw new CliError('--pid: invalid PID mode');
  if (!['', 'host'].includes(flags.text('uts').split(':')[0]!))
    throw new CliError('--uts: invalid UTS mode');
  if (!['', 'host'].includes(flags.text('userns').split(':')[0]!))
    throw new CliError('--userns: invalid USER mode');
  if (!['', 'host', 'private'].includes(flags.text('cgroupns')))
    throw new CliError('--cgroupns: invalid CGROUP mode');
}

export function checkLogOptions(flags: FlagSet): void {
  if (flags.text('log-driver') === 'none' && flags.list('log-opt').length > 0)
    throw new CliError('invalid logging opts for driver none');
}

export function checkStorageOptions(flags: FlagSet): void {
  for (const text of flags.list<unknown>('storage-opt'))
    if (typeof text === 'string' && !text.includes('='))
      throw new CliError('invalid storage option');
}

/** True for a valid MAC address: 6, 8 or 20 bytes, separated by colons, hyphens or dots (net.ParseMAC). */
export function isMac(text: string): boolean {
  return (
    /^[0-9a-f]{2}([:-])([0-9a-f]{2}\1){4}([0-9a-f]{2}|([0-9a-f]{2}\1){2}[0-9a-f]{2})$/i.test(
      text,
    ) ||
    /^([0-9a-f]{2}[:-]){19}[0-9a-f]{2}$/i.test(text) ||
    /^([0-9a-f]{4}\.){2}([0-9a-f]{4}|[0-9a-f]{4}\.[0-9a-f]{4})$/i.test(text)
  );
}

export interface SecurityOptions {
  readonly options: readonly string[];
  /** `systempaths=unconfined`: no paths in /proc and /sys are masked. */
  readonly unmasked: boolean;
}

/** Parses `--security-opt`, replacing a seccomp profile's file name with its contents. */
export function* securityOptions(flags: FlagSet): Sys<SecurityOptions> {
  const options: string[] = [];
  for (const text of flags.list('security-opt')) {
    const [, key = text, value] = /^([^=:]*)[=:](.*)$/s.exec(text) ?? [];
    if (value === undefined && key !== 'no-new-privileges')
      throw new CliError(`Invalid --security-opt: ${goQuote(text)}`);
    if (key !== 'seccomp' || value === undefined || value === 'unconfined') options.push(text);
    else options.push(`seccomp=${yield* seccompProfile(value)}`);
  }
  const unmasked = options.includes('systempaths=unconfined');
  return { options: options.filter((text) => text !== 'systempaths=unconfined'), unmasked };
}

function* seccompProfile(file: string): Sys<string> {
  let text: string;
  try {
    text = yield* readUserFile(file);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`opening seccomp profile (${file}) failed: ${error.message}`);
  }
  const parsed = decodeWholeJson(text);
  if (isJsonFailure(parsed))
    throw new CliError(`compacting json for seccomp profile (${file}) failed: ${parsed.message}`);
  return JSON.stringify(parsed.value);
}

export interface DeviceMapping {
  readonly PathOnHost: string;
  readonly PathInContainer: string;
  readonly CgroupPermissions: string;
}

/** Parses a `--device` value: `HOST[:CONTAINER][:rwm]` (validateLinuxPath and parseLinuxDevice). */
export function parseDevice(text: string): DeviceMapping {
  const parts = text.split(':');
  const isMode = (mode: string) => /^[rwm]+$/.test(mode) && new Set(mode).size === mode.length;
  if (parts.length > 3 || parts.some((part) => part === ''))
    throw new CliError(`bad format for path: ${text}`);
  const [host, second = host!, third = 'rwm'] = parts as [string, string?, string?];
  const only = parts.length === 2 && isMode(second);
  if (parts.length === 3 && !isMode(third)) throw new CliError(`bad mode specified: ${third}`);
  const inside = only ? host : second;
  if (!inside.startsWith('/')) throw new CliError(`${inside} is not an absolute path`);
  return {
    PathOnHost: host,
    PathInContainer: inside,
    CgroupPermissions: only ? second : third,
  };
}
