/** Strings and counters. */
import {
  NOT_FLOAT,
  NOT_INTEGER,
  OK,
  SYNTAX,
  failure,
  unsimulated,
  floatOf,
  plainFloat,
  wholeOf,
  type Reply,
} from './replies.ts';
import type { Entry, Table, Work } from './work.ts';

/** Redis takes 512 MB; nobody's machine here has that to spare for one key. */
export const LETTERS_MAX = 16_000_000;
export const TOO_LONG = unsimulated('ERR strings of more than 16 MB are not simulated');

/** EX, PX, EXAT and PXAT, as the time in milliseconds at which the key goes. */
export function deadline(
  option: string,
  time: string | undefined,
  now: number,
  command: string,
): number | Reply {
  const value = wholeOf(time);
  if (value === undefined) return NOT_INTEGER;
  const ms = value * (option.startsWith('E') ? 1000 : 1);
  if (value <= 0) return failure(`ERR invalid expire time in '${command}' command`);
  return option.endsWith('AT') ? ms : now + ms;
}

function set(work: Work, [key = '', value = '', ...options]: readonly string[]): Reply {
  const old = work.entry(key);
  const words = options.map((option) => option.toUpperCase());
  let until: number | undefined;
  let isNew = false;
  let isOld = false;
  let gets = false;
  let keeps = false;
  let hasTime = false;
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!;
    if (word === 'NX' && !isOld) isNew = true;
    else if (word === 'XX' && !isNew) isOld = true;
    else if (word === 'GET') gets = true;
    else if (word === 'KEEPTTL' && !hasTime) keeps = true;
    else if (/^(EX|PX|EXAT|PXAT)$/.test(word) && !hasTime && !keeps && i + 1 < words.length) {
      const time = deadline(word, options[++i], work.now, 'set');
      if (typeof time !== 'number') return time;
      [until, hasTime] = [time, true];
    } else return SYNTAX;
  }
  const before = gets ? (work.value(key, 'string') ?? null) : OK;
  if ((isNew && old) || (isOld && !old)) return gets ? before : null;
  if (keeps) until = old?.until;
  work.set(key, { type: 'string', value, ...(until !== undefined && { until }) });
  return before;
}

function add(work: Work, key: string, by: number | undefined): Reply {
  const before = work.value(key, 'string') ?? '0';
  const own = wholeOf(before);
  if (own === undefined || by === undefined) return NOT_INTEGER;
  const after = BigInt(before) + BigInt(by);
  if (after >= 2n ** 63n || after < -(2n ** 63n))
    return failure('ERR increment or decrement would overflow');
  work.put(key, 'string', String(after));
  return Number(after);
}

function addFloat(work: Work, [key = '', by]: readonly string[]): Reply {
  const before = floatOf(work.value(key, 'string') ?? '0');
  const more = floatOf(by);
  if (before === undefined || more === undefined) return NOT_FLOAT;
  const sum = before + more;
  if (!Number.isFinite(sum)) return failure('ERR increment would produce NaN or Infinity');
  // The real one reckons with more digits than the host has, and then rounds.
  const value = plainFloat(Number(sum.toPrecision(15)));
  work.put(key, 'string', value);
  return value;
}

function range(text: string, from: string, to: string): Reply {
  const first = wholeOf(from);
  const last = wholeOf(to);
  if (first === undefined || last === undefined) return NOT_INTEGER;
  const at = (index: number) => (index < 0 ? Math.max(0, text.length + index) : index);
  return text.slice(at(first), at(last) + 1);
}

function setRange(work: Work, [key = '', from, part = '']: readonly string[]): Reply {
  const at = wholeOf(from);
  const before = work.value(key, 'string') ?? '';
  if (at === undefined) return NOT_INTEGER;
  if (at < 0) return failure('ERR offset is out of range');
  if (part === '') return before.length;
  if (at + part.length > LETTERS_MAX) return TOO_LONG;
  const value = before.slice(0, at).padEnd(at, '\0') + part + before.slice(at + part.length);
  work.put(key, 'string', value);
  return value.length;
}

function setAll(work: Work, pairs: readonly string[], command: string): Reply | undefined {
  if (pairs.length % 2 === 1)
    return failure(`ERR wrong number of arguments for '${command}' command`);
  for (let i = 0; i < pairs.length; i += 2)
    work.set(pairs[i]!, { type: 'string', value: pairs[i + 1]! });
  return undefined;
}

function getAndSet(work: Work, [key = '', option, time]: readonly string[]): Reply {
  const entry = work.entry(key);
  const value = work.value(key, 'string');
  if (!entry || value === undefined) return null;
  if (option === undefined) return value;
  const word = option.toUpperCase();
  if (word === 'PERSIST' && time === undefined) {
    const { until: _until, ...kept } = entry;
    work.set(key, kept as Entry);
    return value;
  }
  if (!/^(EX|PX|EXAT|PXAT)$/.test(word)) return SYNTAX;
  const until = deadline(word, time, work.now, 'getex');
  if (typeof until !== 'number') return until;
  work.set(key, { ...entry, until });
  return value;
}

/** The longest text whose letters both have in that order. */
function common(a: string, b: string): string {
  const rows = [new Array<string>(b.length + 1).fill('')];
  for (const [i, letter] of [...a].entries()) {
    const row = [''];
    for (let j = 1; j <= b.length; j++) {
      const up = rows[i]![j]!;
      const left = row[j - 1]!;
      row.push(
        letter === b[j - 1] ? rows[i]![j - 1]! + letter : up.length >= left.length ? up : left,
      );
    }
    rows.push(row);
  }
  return rows.at(-1)!.at(-1)!;
}

const timed = (name: string, option: 'EX' | 'PX') =>
  [
    name,
    4,
    (work: Work, [key = '', time, value = '']: readonly string[]): Reply => {
      const until = deadline(option, time, work.now, name.toLowerCase());
      if (typeof until !== 'number') return until;
      work.set(key, { type: 'string', value, until });
      return OK;
    },
  ] as const;

export const STRINGS: Table = [
  ['GET', 2, (work, [key = '']) => work.value(key, 'string') ?? null],
  ['SET', -3, set],
  [
    'SETNX',
    3,
    (work, [key = '', value = '']) => {
      if (work.entry(key)) return 0;
      work.set(key, { type: 'string', value });
      return 1;
    },
  ],
  timed('SETEX', 'EX'),
  timed('PSETEX', 'PX'),
  [
    'GETSET',
    3,
    (work, [key = '', value = '']) => {
      const before = work.value(key, 'string') ?? null;
      work.set(key, { type: 'string', value });
      return before;
    },
  ],
  [
    'GETDEL',
    2,
    (work, [key = '']) => {
      const before = work.value(key, 'string') ?? null;
      work.remove(key);
      return before;
    },
  ],
  ['GETEX', -2, getAndSet],
  [
    'MGET',
    -2,
    (work, keys) =>
      keys.map((key) => {
        const entry = work.entry(key);
        return entry?.type === 'string' ? entry.value : null;
      }),
  ],
  ['MSET', -3, (work, pairs) => setAll(work, pairs, 'mset') ?? OK],
  [
    'MSETNX',
    -3,
    (work, pairs) =>
      pairs.some((key, i) => i % 2 === 0 && work.entry(key))
        ? 0
        : (setAll(work, pairs, 'msetnx') ?? 1),
  ],
  [
    'APPEND',
    3,
    (work, [key = '', more = '']) => {
      const value = (work.value(key, 'string') ?? '') + more;
      if (value.length > LETTERS_MAX) return TOO_LONG;
      work.put(key, 'string', value);
      return value.length;
    },
  ],
  ['STRLEN', 2, (work, [key = '']) => work.value(key, 'string')?.length ?? 0],
  ['INCR', 2, (work, [key = '']) => add(work, key, 1)],
  ['DECR', 2, (work, [key = '']) => add(work, key, -1)],
  ['INCRBY', 3, (work, [key = '', by]) => add(work, key, wholeOf(by))],
  [
    'DECRBY',
    3,
    (work, [key = '', by]) => {
      const value = wholeOf(by);
      return add(work, key, value === undefined ? undefined : -value);
    },
  ],
  ['INCRBYFLOAT', 3, addFloat],
  [
    'GETRANGE',
    4,
    (work, [key = '', from = '', to = '']) => range(work.value(key, 'string') ?? '', from, to),
  ],
  [
    'SUBSTR',
    4,
    (work, [key = '', from = '', to = '']) => range(work.value(key, 'string') ?? '', from, to),
  ],
  ['SETRANGE', 4, setRange],
  [
    'LCS',
    -3,
    (work, [a = '', b = '', ...options]) => {
      const x = work.value(a, 'string') ?? '';
      const y = work.value(b, 'string') ?? '';
      if (x.length * y.length > 1_000_000)
        return unsimulated('ERR such long strings are not simulated');
      const found = common(x, y);
      return /^len$/i.test(options[0] ?? '') ? found.length : found;
    },
  ],
];
