/** Value types that Compose accepts in several forms (compose-go: types, their `DecodeMapstructure`). */
import {
  GoFloat,
  compareText,
  formatDuration,
  newDict,
  parseInteger,
  parseLongDuration,
  readRamSize,
} from '../../../../lib/go-compat/index.ts';
import { shellWords } from '../model/shell-words.ts';
import { goText, goType, isDict, type Tree } from '../model/tree.ts';
import type { SSHKey, UlimitsConfig } from '../project.ts';
import {
  attempt,
  plain,
  printed,
  refused,
  shortFloat,
  text,
  type Codec,
  type Flaws,
} from './codec.ts';
import { listOf, mapOf } from './collections.ts';

type Dict<T> = Readonly<Record<string, T>>;

/** Formats like Go's `fmt.Sprint`, with '' for null. */
const shown = (value: Tree): string => (value === null ? '' : goText(value));

function refuse(flaws: Flaws, place: string, value: Tree, what: string): undefined {
  flaws.found.push(`'${place}' ${what.replace('%T', goType(value))}`);
  return undefined;
}

/** Decodes `NAME: VALUE` or `NAME=VALUE`. `alone` is the value for a bare name. */
function pairs<T extends string | null>(alone: T, what: string): Codec<Dict<string | T>> {
  return {
    ...mapOf<string>(text, null),
    decode(value, place, flaws) {
      const out = newDict() as Record<string, string | T>;
      if (isDict(value))
        for (const [key, item] of Object.entries(value))
          out[key] = item === null ? alone : goText(item);
      else if (Array.isArray(value))
        for (const entry of value.map(goText)) {
          const mark = entry.indexOf('=');
          const key = mark < 0 ? entry : entry.slice(0, mark);
          if (alone === null && /\s$/.test(key))
            return refuse(
              flaws,
              place,
              value,
              `environment variable ${key} is declared with a trailing space`,
            );
          out[key] = mark < 0 ? alone : entry.slice(mark + 1);
        }
      else return refuse(flaws, place, value, `unexpected value type %T for ${what}`);
      return out;
    },
  } as Codec<Dict<string | T>>;
}
export const mapping = pairs('', 'mapping');
export const labels = pairs('', 'labels');
export const variables = pairs<string | null>(null, 'mapping');

/** Driver options, passed through unchanged. */
export const options: Codec<Dict<string>> = {
  ...(mapOf<string>(text, '') as Codec<Dict<string>>),
  decode(value, place, flaws) {
    if (!isDict(value)) return refuse(flaws, place, value, 'invalid type %T for options');
    return Object.assign(
      newDict(),
      Object.fromEntries(Object.entries(value).map(([key, item]) => [key, shown(item)])),
    ) as unknown as Dict<string>;
  },
};

const strings = listOf(text);

export const multiOptions: Codec<Dict<readonly string[]>> = {
  ...(mapOf(strings, []) as Codec<Dict<readonly string[]>>),
  decode(value, place, flaws) {
    if (!isDict(value)) return refuse(flaws, place, value, 'invalid type %T for options');
    const out = newDict() as unknown as Record<string, readonly string[]>;
    for (const [key, item] of Object.entries(value))
      out[key] = (Array.isArray(item) ? item : [item]).map(goText);
    return out;
  },
};

export const stringList: Codec<readonly string[]> = {
  ...strings,
  decode(value, place, flaws) {
    if (typeof value === 'string') return [value];
    if (Array.isArray(value) && value.every((item) => typeof item === 'string')) return value;
    return refuse(flaws, place, value, 'invalid type %T for string list');
  },
};

export const numberList: Codec<readonly string[]> = {
  ...strings,
  decode(value, place, flaws) {
    if (typeof value === 'string') return [value];
    if (Array.isArray(value)) return value.map(goText);
    return refuse(flaws, place, value, 'invalid type %T for string list');
  },
};

/**
 * Codec for a command. Only an unset command is omitted from the output, because an empty list is meaningful:
 * it clears the image's command.
 */
export const command: Codec<readonly string[]> = {
  ...strings,
  isZero: () => false,
  decode(value, place, flaws) {
    if (typeof value === 'string') return attempt(flaws, place, () => shellWords(value));
    return Array.isArray(value) ? value.map(goText) : undefined;
  },
};

export const healthTest: Codec<readonly string[]> = {
  ...strings,
  decode(value, place, flaws) {
    if (typeof value === 'string') return ['CMD-SHELL', value];
    if (Array.isArray(value)) return value.map(goText);
    return refuse(flaws, place, value, 'unexpected value type %T for healthcheck.test');
  },
};

export const duration: Codec<number> = printed(
  (value, place, flaws) =>
    attempt(flaws, place, () => {
      const read = parseLongDuration(goText(value));
      if (typeof read !== 'number') throw refused(read.error);
      return read;
    }),
  (value) => value === 0,
  formatDuration,
);

export const bytes: Codec<number> = printed(
  (value, place, flaws) => {
    if (typeof value === 'number') return value;
    if (typeof value !== 'string') return 0;
    return attempt(flaws, place, () => {
      const read = readRamSize(value);
      if (typeof read !== 'number') throw refused(read.message);
      return read;
    });
  },
  (value) => value === 0,
  String,
);

export const cpus: Codec<number> = printed(
  (value, place, flaws) => {
    if (value instanceof GoFloat) return shortFloat(value.value);
    if (typeof value === 'number') return value;
    if (typeof value !== 'string')
      return refuse(flaws, place, value, 'unexpected value type %T for cpus');
    return attempt(flaws, place, () => {
      const read = /^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/.test(value)
        ? Number(value)
        : undefined;
      if (read === undefined)
        throw refused(`strconv.ParseFloat: parsing ${JSON.stringify(value)}: invalid syntax`);
      return shortFloat(read);
    });
  },
  (value) => value === 0,
  (value) => new GoFloat(value),
);

export const fileMode: Codec<number> = printed(
  (value, place, flaws) => {
    if (typeof value === 'number') return value;
    if (typeof value !== 'string')
      return refuse(flaws, place, value, 'unexpected value type %T for mode');
    return attempt(flaws, place, () => {
      if (/^[+-]?[0-7]+$/.test(value)) return Number.parseInt(value, 8);
      throw refused(`strconv.ParseInt: parsing ${JSON.stringify(value)}: invalid syntax`);
    });
  },
  () => false,
  (value) => `0${value.toString(8)}`,
);

export const deviceCount: Codec<number> = plain((value, place, flaws) => {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string')
    return refuse(flaws, place, value, 'invalid type %T for device count');
  if (value.toLowerCase() === 'all') return -1;
  const read = parseInteger(value, 10);
  if (typeof read === 'number') return read;
  const allowed = "the only value allowed is 'all' or a number";
  return refuse(flaws, place, value, `invalid value ${JSON.stringify(value)}, ${allowed}`);
}, 0);

const withoutBrackets = (address: string) => address.replace(/^\[(.+)\]$/s, '$1');

export const hosts: Codec<Dict<readonly string[]>> = printed(
  (value, place, flaws) =>
    attempt(flaws, place, () => {
      const found = newDict() as unknown as Record<string, string[]>;
      const add = (host: string, addresses: readonly string[]) => {
        if (host === '' || /[:=]/.test(host)) throw refused(`bad host name '${host}'`);
        found[host] = [...(found[host] ?? []), ...addresses.map(withoutBrackets)];
      };
      if (isDict(value))
        for (const [host, item] of Object.entries(value))
          add(host, Array.isArray(item) ? item.map(goText) : [shown(item)]);
      else if (!Array.isArray(value))
        throw refused(`unexpected value type ${goType(value)} for extra_hosts`);
      else
        for (const entry of value.map(goText)) {
          const mark = entry.includes('=') ? entry.indexOf('=') : entry.indexOf(':');
          if (mark < 0) throw refused(`invalid additional host, missing IP: ${entry}`);
          add(entry.slice(0, mark), entry.slice(mark + 1).split(','));
        }
      return found;
    }),
  (value) => Object.keys(value).length === 0,
  (value) =>
    Object.entries(value)
      .flatMap(([host, addresses]) => addresses.map((address) => `${host}=${address}`))
      .toSorted(compareText),
);

export const ssh: Codec<readonly SSHKey[]> = printed(
  (value, place, flaws) => {
    if (!isDict(value)) return refuse(flaws, place, value, 'invalid ssh config type %T');
    return Object.entries(value).map(([id, path]) =>
      path === null ? { id } : { id, path: goText(path) },
    );
  },
  (value) => value.length === 0,
  (value) => value.map(({ id, path }) => (path ? `${id}: ${path}` : id)),
);

export const ulimit: Codec<UlimitsConfig> = {
  decode(value, place, flaws) {
    if (typeof value === 'number') return { single: value };
    if (!isDict(value)) return refuse(flaws, place, value, 'unexpected value type %T for ulimit');
    return { soft: Number(value['soft'] ?? 0), hard: Number(value['hard'] ?? 0) };
  },
  isZero: () => false,
  yaml: ({ single, soft = 0, hard = 0 }) =>
    single ||
    new Map([
      ['soft', soft],
      ['hard', hard],
    ]),
  json: ({ single, soft = 0, hard = 0 }) =>
    single || new Map(Object.entries({ soft, hard }).filter(([, limit]) => limit !== 0)),
};
