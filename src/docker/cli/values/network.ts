/**
 * `--network NAME` or `--network name=NAME,alias=A,driver-opt=K=V` (docker/cli:
 * opts/network.go).
 */
import { parseInteger, addrError } from '../../../lib/go-compat/index.ts';
import { NETWORK_KEYS, PARSES_ADDRESSES } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';
import { ValueError } from '../value-error.ts';
import { csvFields } from './words.ts';

export interface NetworkFlag {
  readonly target: string;
  readonly aliases: readonly string[];
  readonly driverOpts: Readonly<Record<string, string>>;
  /** The other endpoint settings given in the `--network` flag, by key. */
  readonly settings: Readonly<Record<string, string>>;
}

export const plainNetwork = (target: string): NetworkFlag => ({
  target,
  aliases: [],
  driverOpts: {},
  settings: {},
});

export function parseNetworkAttachment(text: string): NetworkFlag {
  if (!/\w=\w/.test(text)) return plainNetwork(text);
  let target = '';
  const aliases: string[] = [];
  const driverOpts: Record<string, string> = {};
  const settings: Record<string, string> = {};
  for (const field of csvFields(text)) {
    const [key, value] = pair(field) ?? [];
    if (key === undefined || value === undefined) throw new ValueError(`invalid field ${field}`);
    if (key === 'name') target = value;
    else if (key === 'alias') aliases.push(value);
    else if (key === 'driver-opt') {
      const option = pair(value);
      if (!option) throw new ValueError('invalid key value pair format in driver options');
      driverOpts[option[0]] = option[1];
    } else if (inRelease(NETWORK_KEYS).includes(key)) {
      if (key === 'gw-priority') checkPriority(value);
      const error = /ip6?$/.test(key) && inRelease(PARSES_ADDRESSES) && addrError(value);
      if (error) throw new ValueError(error);
      settings[key] = value;
    } else throw new ValueError(`invalid field key ${key}`);
  }
  if (target === '') throw new ValueError('network name/id is not specified');
  return { target, aliases, driverOpts, settings };
}

/** Splits into key and value, both lowercased. */
function pair(text: string): readonly [key: string, value: string] | undefined {
  const mark = text.indexOf('=');
  if (mark <= 0) return undefined;
  const lower = text.toLowerCase();
  return [lower.slice(0, mark).trim(), lower.slice(mark + 1).trim()];
}

function checkPriority(text: string): void {
  const value = parseInteger(text, 10, 64);
  if (typeof value !== 'number')
    throw new ValueError(`invalid gw-priority (${text}): ${value.message.replace(/^.*: /, '')}`);
}
