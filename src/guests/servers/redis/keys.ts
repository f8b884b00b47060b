/** Keys of any type: their names, their time, their order. */
import { globMatches } from './glob.ts';
import {
  NOT_INTEGER,
  NO_KEY,
  OK,
  SYNTAX,
  WRONG_TYPE,
  failure,
  unsimulated,
  floatOf,
  status,
  wholeOf,
  type Reply,
} from './replies.ts';
import { DATABASES, type Entry, type Run, type Table, type Work } from './work.ts';

const removed = (work: Work, keys: readonly string[]) =>
  keys.reduce((count, key) => count + Number(work.remove(key)), 0);

/** `unit`: how many milliseconds; `isAt`: the time is that of the calendar. */
const expire =
  (unit: number, isAt: boolean, command: string): Run =>
  (work, [key = '', time, ...options]) => {
    const value = wholeOf(time);
    if (value === undefined) return NOT_INTEGER;
    const words = new Set(options.map((option) => option.toUpperCase()));
    const odd = options.find((option) => !/^(nx|xx|gt|lt)$/i.test(option));
    if (odd !== undefined) return failure(`ERR Unsupported option ${odd}`);
    if (words.has('NX') && words.size > 1)
      return failure('ERR NX and XX, GT or LT options at the same time are not compatible');
    const until = value * unit + (isAt ? 0 : work.now);
    if (Math.abs(until) > 2 ** 62)
      return failure(`ERR invalid expire time in '${command}' command`);
    const entry = work.entry(key);
    if (!entry) return 0;
    const old = entry.until ?? Infinity;
    const isLeft =
      (words.has('NX') && entry.until !== undefined) ||
      (words.has('XX') && entry.until === undefined) ||
      (words.has('GT') && until <= old) ||
      (words.has('LT') && until >= old);
    if (isLeft) return 0;
    if (until <= work.now) work.remove(key);
    else work.set(key, { ...entry, until });
    return 1;
  };

const timeLeft =
  (unit: number, isAt: boolean): Run =>
  (work, [key = '']) => {
    const entry = work.entry(key);
    if (!entry) return -2;
    if (entry.until === undefined) return -1;
    const ms = entry.until - (isAt ? 0 : work.now);
    return isAt ? Math.floor(ms / unit) : Math.floor((ms + (unit === 1 ? 0 : 500)) / unit);
  };

function rename(work: Work, [from = '', to = '']: readonly string[], isCareful: boolean): Reply {
  const entry = work.entry(from);
  if (!entry) return NO_KEY;
  if (isCareful && work.entry(to)) return 0;
  work.remove(from);
  work.set(to, entry);
  return isCareful ? 1 : OK;
}

function copy(work: Work, [from = '', to = '', ...options]: readonly string[]): Reply {
  let index = work.index;
  let replaces = false;
  for (let i = 0; i < options.length; i++) {
    if (/^replace$/i.test(options[i]!)) replaces = true;
    else if (/^db$/i.test(options[i]!) && options[i + 1] !== undefined)
      index = Number(options[++i]);
    else return SYNTAX;
  }
  if (!Number.isInteger(index) || index < 0 || index >= DATABASES)
    return failure('ERR DB index is out of range');
  if (from === to && index === work.index)
    return failure('ERR source and destination objects are the same');
  const entry = work.entry(from);
  if (!entry) return 0;
  return work.within(index, () => {
    if (work.entry(to) && !replaces) return 0;
    work.set(to, entry);
    return 1;
  });
}

function move(work: Work, [key = '', to]: readonly string[]): Reply {
  const index = wholeOf(to);
  if (index === undefined || index < 0 || index >= DATABASES)
    return failure('ERR DB index is out of range');
  if (index === work.index) return failure('ERR source and destination objects are the same');
  const entry = work.entry(key);
  if (!entry || work.within(index, () => work.entry(key))) return 0;
  work.remove(key);
  work.within(index, () => work.set(key, entry));
  return 1;
}

/** Everything at once: the cursor is always at the end. */
export function scanned(
  args: readonly string[],
  items: readonly (readonly string[])[],
  isFit?: (option: string, value: string, item: readonly string[]) => boolean,
): Reply {
  const isOne = isFit === undefined;
  const [cursor, ...options] = args;
  if (!/^\d{1,20}$/.test(cursor ?? '')) return failure('ERR invalid cursor');
  let found = items;
  let count = 10;
  let start = Number(cursor);
  for (let i = 0; i < options.length; i += 2) {
    const option = options[i]!.toUpperCase();
    const value = options[i + 1];
    if (value === undefined) return SYNTAX;
    if (option === 'COUNT') {
      count = wholeOf(value) ?? NaN;
      if (Number.isNaN(count)) return NOT_INTEGER;
      if (count < 1) return SYNTAX;
    }
  }
  // Small collections come whole.
  const isWhole = isOne && items.length <= 128;
  const part = isWhole ? items : items.slice(start, start + count);
  const next = isWhole || start + count >= items.length ? 0 : start + count;
  found = part;
  start = next;
  for (let i = 0; i < options.length; i += 2) {
    const option = options[i]!.toUpperCase();
    const value = options[i + 1] ?? '';
    if (option === 'MATCH') found = found.filter(([name = '']) => globMatches(value, name));
    else if (option === 'TYPE')
      found = found.filter((item) => isFit?.(option, value, item) ?? true);
    else if (option !== 'COUNT') return SYNTAX;
  }
  return [String(start), found.flat()];
}

interface Sorting {
  isDown: boolean;
  isText: boolean;
  by?: string;
  readonly gets: string[];
  target?: string;
  first: number;
  count: number;
}

function readSorting(options: readonly string[]): Sorting | undefined {
  const sorting: Sorting = { isDown: false, isText: false, gets: [], first: 0, count: Infinity };
  for (let i = 0; i < options.length; i++) {
    const word = options[i]!.toUpperCase();
    const left = options.length - i - 1;
    if (word === 'DESC') sorting.isDown = true;
    else if (word === 'ALPHA') sorting.isText = true;
    else if (word === 'LIMIT' && left >= 2)
      [sorting.first, sorting.count] = [Number(options[++i]), Number(options[++i])];
    else if (word === 'STORE' && left >= 1) sorting.target = options[++i]!;
    else if (word === 'BY' && left >= 1) sorting.by = options[++i]!;
    else if (word === 'GET' && left >= 1) sorting.gets.push(options[++i]!);
    else if (word !== 'ASC') return undefined;
  }
  return sorting;
}

/** `weight_*`, `user_*->name`, or `#` for the item itself. */
function lookedUp(work: Work, pattern: string, item: string): string | null {
  if (pattern === '#') return item;
  const [name, field] = /^(.*\*.*?)(?:->(.+))?$/s.exec(pattern)?.slice(1) ?? [];
  const entry = name === undefined ? undefined : work.entry(name.replace('*', () => item));
  if (field !== undefined) return entry?.type === 'hash' ? (entry.value.get(field) ?? null) : null;
  return entry?.type === 'string' ? entry.value : null;
}

function sort(work: Work, [key = '', ...options]: readonly string[]): Reply {
  const sorting = readSorting(options);
  if (!sorting) return SYNTAX;
  const { isDown, isText, by, gets, target, first, count } = sorting;
  const items = itemsOf(work.entry(key));
  if (!items) return WRONG_TYPE;
  const isSorted = by === undefined || by.includes('*');
  const weighed = items.map((item) => {
    const weight = by === undefined || !isSorted ? item : lookedUp(work, by, item);
    return { item, weight, number: weight === null ? 0 : floatOf(weight) };
  });
  if (!isText && isSorted && weighed.some(({ number }) => number === undefined))
    return failure("ERR One or more scores can't be converted into double");
  const compare = (a: string, b: string) => Number(a > b) - Number(a < b);
  const order = (a: (typeof weighed)[number], b: (typeof weighed)[number]) =>
    (isText ? compare(a.weight ?? '', b.weight ?? '') : a.number! - b.number!) ||
    compare(a.item, b.item);
  const sorted = isSorted
    ? weighed.toSorted((a, b) => (isDown ? order(b, a) : order(a, b)))
    : weighed;
  const part = sorted.slice(first, first + count).map(({ item }) => item);
  const result =
    gets.length === 0
      ? part
      : part.flatMap((item) => gets.map((pattern) => lookedUp(work, pattern, item)));
  if (target === undefined) return result;
  work.remove(target);
  work.set(target, { type: 'list', value: result.map((item) => item ?? '') });
  return result.length;
}

function itemsOf(entry: Entry | undefined): readonly string[] | undefined {
  if (!entry) return [];
  if (entry.type === 'list') return entry.value;
  return entry.type === 'set' || entry.type === 'zset' ? entry.value.keys() : undefined;
}

const WORD_MAX = 64;
const isShort = (text: string) => text.length <= WORD_MAX;

/** How the server keeps the value. */
export function encodingOf(entry: Entry): string {
  const { type, value } = entry;
  if (type === 'string') {
    if (/^(0|-?[1-9]\d{0,18})$/.test(value) && value.length < 20) return 'int';
    return value.length <= 44 ? 'embstr' : 'raw';
  }
  if (type === 'stream') return 'stream';
  if (type === 'list')
    return value.reduce((sum, item) => sum + item.length + 11, 0) <= 8192
      ? 'listpack'
      : 'quicklist';
  const isSmall = value.size <= 128 && value.keys().every(isShort);
  if (type === 'set') {
    const isWhole = value.size <= 512 && value.keys().every((item) => wholeOf(item) !== undefined);
    return isWhole ? 'intset' : isSmall ? 'listpack' : 'hashtable';
  }
  if (type === 'hash') return isSmall && value.values().every(isShort) ? 'listpack' : 'hashtable';
  return isSmall ? 'listpack' : 'skiplist';
}

const OBJECT_HELP = [
  'OBJECT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:',
  'ENCODING <key>',
  '    Return the kind of internal representation used in order to store the value',
  '    associated with a <key>.',
  'FREQ <key>',
  '    Return the access frequency index of the <key>. The returned integer is',
  '    proportional to the logarithm of the recent access frequency of the key.',
  'IDLETIME <key>',
  '    Return the idle time of the <key>, that is the approximated number of',
  '    seconds elapsed since the last access to the key.',
  'REFCOUNT <key>',
  '    Return the number of references of the value associated with the specified',
  '    <key>.',
  'HELP',
  '    Prints this help.',
].map(status);

function object(work: Work, [what = '', key = '']: readonly string[]): Reply {
  const name = what.toUpperCase();
  if (name === 'HELP') return OBJECT_HELP;
  if (!/^(ENCODING|REFCOUNT|IDLETIME|FREQ)$/.test(name))
    return failure(`ERR unknown subcommand '${what}'. Try OBJECT HELP.`);
  const entry = work.entry(key);
  if (!entry) return null;
  if (name === 'ENCODING') return encodingOf(entry);
  if (name === 'FREQ')
    return failure(
      'ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when switching between policies at runtime LRU and LFU data will take some time to adjust.',
    );
  return name === 'REFCOUNT' ? 1 : 0;
}

export const KEYS: Table = [
  ['DEL', -2, removed],
  ['UNLINK', -2, removed],
  ['EXISTS', -2, (work, keys) => keys.filter((key) => work.entry(key)).length],
  ['TOUCH', -2, (work, keys) => keys.filter((key) => work.entry(key)).length],
  ['TYPE', 2, (work, [key = '']) => status(work.entry(key)?.type ?? 'none')],
  ['KEYS', 2, (work, [pattern = '']) => work.names().filter((key) => globMatches(pattern, key))],
  [
    'SCAN',
    -2,
    (work, args) => {
      const all = work.names().map((key) => [key]);
      return scanned(
        args,
        all,
        (_, type, [key = '']) => work.entry(key)?.type === type.toLowerCase(),
      );
    },
  ],
  ['DBSIZE', 1, (work) => work.names().length],
  [
    'RANDOMKEY',
    1,
    (work) => {
      const names = work.names();
      return names.length === 0 ? null : work.pick(names);
    },
  ],
  ['RENAME', 3, (work, args) => rename(work, args, false)],
  ['RENAMENX', 3, (work, args) => rename(work, args, true)],
  ['COPY', -3, copy],
  ['MOVE', 3, move],
  ['EXPIRE', -3, expire(1000, false, 'expire')],
  ['PEXPIRE', -3, expire(1, false, 'pexpire')],
  ['EXPIREAT', -3, expire(1000, true, 'expireat')],
  ['PEXPIREAT', -3, expire(1, true, 'pexpireat')],
  ['TTL', 2, timeLeft(1000, false)],
  ['PTTL', 2, timeLeft(1, false)],
  ['EXPIRETIME', 2, timeLeft(1000, true)],
  ['PEXPIRETIME', 2, timeLeft(1, true)],
  [
    'PERSIST',
    2,
    (work, [key = '']) => {
      const { until, ...entry } = work.entry(key) ?? {};
      if (until === undefined) return 0;
      work.set(key, entry as Entry);
      return 1;
    },
  ],
  ['SORT', -2, sort],
  ['SORT_RO', -2, sort],
  ['OBJECT', -2, object],
  [
    'DUMP',
    2,
    (work, [key = '']) => (work.entry(key) ? unsimulated('ERR DUMP is not simulated') : null),
  ],
  [
    'FLUSHALL',
    -1,
    (work, [how]) => {
      if (how !== undefined && !/^(a?sync)$/i.test(how)) return SYNTAX;
      work.clear(true);
      return OK;
    },
  ],
  [
    'FLUSHDB',
    -1,
    (work, [how]) => {
      if (how !== undefined && !/^(a?sync)$/i.test(how)) return SYNTAX;
      work.clear(false);
      return OK;
    },
  ],
  [
    'SWAPDB',
    3,
    (work, [a, b]) => {
      const x = wholeOf(a);
      const y = wholeOf(b);
      if (x === undefined) return failure('ERR invalid first DB index');
      if (y === undefined) return failure('ERR invalid second DB index');
      if ([x, y].some((index) => index < 0 || index >= DATABASES))
        return failure('ERR DB index is out of range');
      work.swap(x, y);
      return OK;
    },
  ],
];
