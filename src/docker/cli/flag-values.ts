/**
 * Flag value types, with their accepted input and error messages (pflag's own types and those of docker/cli
 * `opts`). Each type defines how text is parsed and how repeated flags accumulate.
 */
import { subnetOf } from '../../linux/kernel/index.ts';
import {
  goQuote,
  parseBoolean,
  parseDuration,
  parseFloat64,
  parseInteger,
  parseRamSize,
  parseUnsigned,
  readRamSize,
} from '../../lib/go-compat/index.ts';
import { REPORTS_WRONG_SUFFIX, PARSES_ADDRESSES } from '../../api/versions/index.ts';
import { inRelease } from './release.ts';
import { parseGpus } from './values/gpu.ts';
import { parseMount, type MountFlag } from './values/mount.ts'; // deferred
import { parseNetworkAttachment, type NetworkFlag } from './values/network.ts';
import { parseCpus } from './values/cpus.ts';
import { parsePorts } from './values/port.ts'; // deferred
import { parseFileReference } from './values/file-reference.ts';
import { parseUlimit } from './values/ulimit.ts';
import { csvFields, splitCommand } from './values/words.ts';
import { ValueError, checked } from './value-error.ts';
import { isIp } from './values/ip.ts';

export { ValueError };

export const parseBool = (text: string): boolean => checked(parseBoolean(text));

const signed = (bits: number) => (text: string) => checked(parseInteger(text, 0, bits));
const unsigned = (bits: number) => (text: string) => checked(parseUnsigned(text, 0, bits));

function duration(text: string): number {
  const value = parseDuration(text);
  if (typeof value !== 'number') throw new ValueError(value.error);
  return value;
}

function bytes(text: string): number {
  if (text === '-1') return -1;
  if (inRelease(REPORTS_WRONG_SUFFIX)) return checked(readRamSize(text));
  const value = parseRamSize(text);
  if (value === undefined) throw new ValueError(`invalid size: '${text}'`);
  return value;
}

/** Parses a `--filter` value, `name=value`. Only the name is lowercased (docker/cli's `opts.FilterOpt`). */
function filter(text: string): readonly [string, string] {
  if (!text.includes('=')) throw new ValueError('bad format of filter (expected name=value)');
  const mark = text.indexOf('=');
  return [text.slice(0, mark).trim().toLowerCase(), text.slice(mark + 1).trim()];
}

function map(text: string): readonly [string, string] {
  const mark = text.indexOf('=');
  return mark < 0 ? [text, ''] : [text.slice(0, mark), text.slice(mark + 1)];
}

/**
 * Parses comma-separated `key=value` pairs, like pflag's `stringToString`. Text with only one `=` is a single
 * pair, even if it contains commas.
 */
function pairs(text: string): readonly (readonly [string, string])[] {
  const isLone = text.indexOf('=') === text.lastIndexOf('=');
  const parts = isLone ? [text.replace(/^"+|"+$/g, '')] : csvFields(text);
  return parts.map((part) => {
    if (!part.includes('=')) throw new ValueError(`${part} must be formatted as key=value`);
    return map(part);
  });
}

function preference(text: string): string {
  const mark = text.indexOf('=');
  if (mark < 0)
    throw new ValueError('placement preference must be of the format "<strategy>=<arg>"');
  if (text.slice(0, mark) !== 'spread')
    throw new ValueError(
      `unsupported placement preference ${text.slice(0, mark)} (only spread is supported)`,
    );
  return text.slice(mark + 1);
}

function nodeAddress(text: string): string {
  if (text === '') throw new ValueError('invalid address');
  const port = /:[^:\]]*$/.exec(text)?.[0];
  if (port === undefined) return `${text}:2377`;
  if (/^:\d*$/.test(port)) return port === ':' ? `${text}2377` : text;
  throw new ValueError(`parse ${goQuote(`tcp://${text}`)}: invalid port "${port}" after host`);
}

function ip(text: string): string {
  if (text !== '' && !isIp(text.trim()))
    throw new ValueError(`failed to parse IP: ${goQuote(text)}`);
  return text.trim();
}

function listedIp(text: string): string {
  if (isIp(text.trim())) return text.trim();
  throw new ValueError(`invalid string being converted to IP address: ${text}`);
}

function ipNet(text: string): string {
  const subnet = inRelease(PARSES_ADDRESSES) ? subnetOf(text.trim()) : undefined;
  if (subnet !== undefined) return subnet;
  const match = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\/(\d+)$/.exec(text.trim());
  if (!match || match.slice(1, 5).some((part) => Number(part) > 255) || Number(match[5]) > 32)
    throw new ValueError(`invalid string being converted to CIDR: ${text}`);
  return text.trim();
}

/** Parses a swarm external CA: `protocol=cfssl,url=...`. */
function externalCa(text: string): Readonly<Record<string, unknown>> {
  const ca: { Protocol: string; URL: string; Options: Record<string, string>; CACert: string } = {
    Protocol: '',
    URL: '',
    Options: {},
    CACert: '',
  };
  for (const field of csvFields(text)) {
    const mark = field.indexOf('=');
    if (mark < 0) throw new ValueError(`invalid field '${field}' must be a key=value pair`);
    const key = field.slice(0, mark).toLowerCase();
    const value = field.slice(mark + 1);
    if (key === 'protocol') {
      if (value.toLowerCase() !== 'cfssl')
        throw new ValueError(`unrecognized external CA protocol ${value}`);
      ca.Protocol = 'cfssl';
    } else if (key === 'url') ca.URL = value;
    else ca.Options[key] = value;
  }
  if (ca.Protocol === '')
    throw new ValueError('the external-ca option needs a protocol= parameter');
  if (ca.URL === '') throw new ValueError('the external-ca option needs a url= parameter');
  return ca;
}

function credentialSpec(text: string): string {
  if (text !== '' && !/^(config|file|registry):\/\//.test(text))
    throw new ValueError(
      'invalid credential spec: value must be prefixed with "config://", "file://", or "registry://"',
    );
  return text;
}

interface ValueType {
  readonly parse: (text: string) => unknown;
  /** If true, repeated flags append; otherwise the last one wins. */
  readonly list: boolean;
}

const one = (parse: (text: string) => unknown): ValueType => ({ parse, list: false });
const many = (parse: (text: string) => unknown): ValueType => ({ parse, list: true });
const same = (text: string) => text;

/** Value types, keyed by the name that `--help` shows. */
export const VALUE_TYPES = {
  bool: one(parseBool),
  string: one(same),
  int: one(signed(64)),
  uint: one(unsigned(64)),
  uint16: one(unsigned(16)),
  uint32: one(unsigned(32)),
  float: one((text) => checked(parseFloat64(text))),
  duration: one(duration),
  bytes: one(bytes),
  decimal: one(parseCpus),
  command: one((text) => {
    const words = splitCommand(text);
    if (typeof words === 'string') throw new ValueError(words);
    return words;
  }),
  'node-addr': one(nodeAddress),
  'pem-file': one(same),
  'credential-spec': one(credentialSpec),
  'gpu-request': many(parseGpus),
  list: many(same),
  stringArray: many(same),
  scale: many(same),
  strings: many((text) => (text === '' ? [] : csvFields(text))),
  filter: many(filter),
  map: many(map),
  stringToString: many(pairs),
  mount: many((text): MountFlag => parseMount(text)),
  network: many((text): NetworkFlag => parseNetworkAttachment(text)),
  port: many((text) => parsePorts(text)),
  pref: many(preference),
  secret: many((text) => parseFileReference(text, 'secret')),
  config: many((text) => parseFileReference(text, 'config')),
  ulimit: many((text) => parseUlimit(text)),
  'external-ca': many(externalCa),
  ip: one(ip),
  ipSlice: many((text) => (text === '' ? [] : text.split(',').map(listedIp))),
  ipNetSlice: many((text) => (text === '' ? [] : text.split(',').map(ipNet))),
} as const satisfies Record<string, ValueType>;

export type FlagType = keyof typeof VALUE_TYPES;

export function valueType(type: FlagType): ValueType {
  return VALUE_TYPES[type];
}

/** The value of a flag that was not given and has no default. */
export function zeroValue(type: FlagType): unknown {
  if (valueType(type).list) return [];
  if (type === 'bool') return false;
  if (type === 'command') return [];
  return ['string', 'ip', 'node-addr', 'pem-file', 'credential-spec'].includes(type) ? '' : 0;
}
