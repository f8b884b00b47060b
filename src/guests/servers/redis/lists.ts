/** Lists. What waits for an item comes again until there is one. */
import {
  NOT_INTEGER,
  NO_KEY,
  NO_LIST,
  OK,
  OUT_OF_RANGE,
  SYNTAX,
  failure,
  floatOf,
  wholeOf,
  type Reply,
} from './replies.ts';
import { isBlocked, type Blocked, type Run, type Table, type Work } from './work.ts';

const NOT_POSITIVE = failure('ERR value is out of range, must be positive');

const push =
  (isHead: boolean, onlyOld = false): Run =>
  (work, [key = '', ...items]) => {
    const before = work.value(key, 'list');
    if (!before && onlyOld) return 0;
    const value = isHead ? [...items.reverse(), ...(before ?? [])] : [...(before ?? []), ...items];
    work.put(key, 'list', value);
    return value.length;
  };

/** Takes items off one end. */
function taken(work: Work, key: string, isHead: boolean, count: number): string[] {
  const before = work.value(key, 'list') ?? [];
  const items = isHead ? before.slice(0, count) : before.slice(Math.max(0, before.length - count));
  const left = isHead ? before.slice(count) : before.slice(0, Math.max(0, before.length - count));
  if (items.length > 0) work.put(key, 'list', left);
  return isHead ? items : items.reverse();
}

const pop =
  (isHead: boolean): Run =>
  (work, [key = '', many]) => {
    const count = many === undefined ? 1 : wholeOf(many);
    if (count === undefined || count < 0) return NOT_POSITIVE;
    if (!work.value(key, 'list')) return many === undefined ? null : NO_LIST;
    const items = taken(work, key, isHead, count);
    return many === undefined ? items[0]! : items;
  };

function move(work: Work, from: string, to: string, isHead: boolean, toHead: boolean): Reply {
  if (!work.value(from, 'list')) return null;
  work.value(to, 'list');
  const [item = ''] = taken(work, from, isHead, 1);
  const target = work.value(to, 'list') ?? [];
  work.put(to, 'list', toHead ? [item, ...target] : [...target, item]);
  return item;
}

/** `0.5` seconds, in milliseconds. */
export function timeoutOf(text: string | undefined): number | Reply {
  const seconds = floatOf(text);
  if (seconds === undefined) return failure('ERR timeout is not a float or out of range');
  return seconds < 0 ? failure('ERR timeout is negative') : Math.round(seconds * 1000);
}

export function waiting(time: string | undefined, otherwise: Reply): Reply | Blocked {
  const blockMs = timeoutOf(time);
  return typeof blockMs === 'number' ? { blockMs, otherwise } : blockMs;
}

const blockingPop =
  (isHead: boolean): Run =>
  (work, args) => {
    const patience = waiting(args.at(-1), NO_LIST);
    if (!isBlocked(patience)) return patience;
    for (const key of args.slice(0, -1))
      if (work.value(key, 'list')) return [key, taken(work, key, isHead, 1)[0]!];
    return patience;
  };

const isEnd = (word: string | undefined) => /^(left|right)$/i.test(word ?? '');
const isLeft = (word: string | undefined) => /^left$/i.test(word ?? '');

/** `LMPOP 2 a b LEFT COUNT 3` */
function popFromFirst(work: Work, args: readonly string[]): Reply {
  const count = wholeOf(args[0]);
  if (count === undefined || count <= 0) return failure('ERR numkeys should be greater than 0');
  const [end, word, many] = args.slice(1 + count);
  if (!isEnd(end) || (word !== undefined && !/^count$/i.test(word))) return SYNTAX;
  const most = word === undefined ? 1 : wholeOf(many);
  if (most === undefined || most <= 0) return failure('ERR count should be greater than 0');
  for (const key of args.slice(1, 1 + count))
    if (work.value(key, 'list')) return [key, taken(work, key, isLeft(end), most)];
  return NO_LIST;
}

/** Places as redis has them: from the end where negative, the last one included. */
function part(items: readonly string[], from: string, to: string): readonly string[] | undefined {
  const first = wholeOf(from);
  const last = wholeOf(to);
  if (first === undefined || last === undefined) return undefined;
  const at = (index: number) => (index < 0 ? Math.max(0, items.length + index) : index);
  return last < -items.length ? [] : items.slice(at(first), at(last) + 1);
}

function remove(work: Work, [key = '', many, item = '']: readonly string[]): Reply {
  const count = wholeOf(many);
  if (count === undefined) return NOT_INTEGER;
  const before = work.value(key, 'list') ?? [];
  const most = count === 0 ? Infinity : Math.abs(count);
  const ordered = count < 0 ? before.toReversed() : before;
  let gone = 0;
  const left = ordered.filter((own) => own !== item || gone >= most || ++gone === 0);
  if (gone > 0) work.put(key, 'list', count < 0 ? left.toReversed() : left);
  return gone;
}

function positions(work: Work, [key = '', item = '', ...options]: readonly string[]): Reply {
  let rank: number = 1;
  let count: number | undefined = undefined;
  let most: number = Infinity;
  for (let i = 0; i < options.length; i += 2) {
    const value = wholeOf(options[i + 1]);
    if (value === undefined) return NOT_INTEGER;
    const word = options[i]!.toUpperCase();
    if (word === 'RANK') rank = value;
    else if (word === 'COUNT') count = value;
    else if (word === 'MAXLEN') most = value === 0 ? Infinity : value;
    else return SYNTAX;
  }
  if (rank === 0)
    return failure(
      "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list",
    );
  const items = work.value(key, 'list') ?? [];
  const places = items.flatMap((own, i) => (own === item && i < most ? [i] : []));
  const ordered = rank < 0 ? places.reverse() : places;
  const found = ordered.slice(Math.abs(rank) - 1);
  if (count === undefined) return found[0] ?? null;
  return found.slice(0, count === 0 ? undefined : count);
}

function insert(
  work: Work,
  [key = '', side = '', beside = '', item = '']: readonly string[],
): Reply {
  if (!/^(before|after)$/i.test(side)) return SYNTAX;
  const before = work.value(key, 'list');
  if (!before) return 0;
  const at = before.indexOf(beside);
  if (at < 0) return -1;
  const place = /^after$/i.test(side) ? at + 1 : at;
  const value = [...before.slice(0, place), item, ...before.slice(place)];
  work.put(key, 'list', value);
  return value.length;
}

function blockingMove(work: Work, [from = '', to = '', a, b, time]: readonly string[]) {
  if (!isEnd(a) || !isEnd(b)) return SYNTAX;
  const found = move(work, from, to, isLeft(a), isLeft(b));
  return found === null ? waiting(time, NO_LIST) : found;
}

export const LISTS: Table = [
  ['LPUSH', -3, push(true)],
  ['RPUSH', -3, push(false)],
  ['LPUSHX', -3, push(true, true)],
  ['RPUSHX', -3, push(false, true)],
  ['LPOP', -2, pop(true)],
  ['RPOP', -2, pop(false)],
  ['LLEN', 2, (work, [key = '']) => work.value(key, 'list')?.length ?? 0],
  [
    'LRANGE',
    4,
    (work, [key = '', from = '', to = '']) =>
      part(work.value(key, 'list') ?? [], from, to) ?? NOT_INTEGER,
  ],
  [
    'LINDEX',
    3,
    (work, [key = '', at]) => {
      const index = wholeOf(at);
      return index === undefined ? NOT_INTEGER : (work.value(key, 'list')?.at(index) ?? null);
    },
  ],
  [
    'LSET',
    4,
    (work, [key = '', at, item = '']) => {
      const before = work.value(key, 'list');
      if (!before) return NO_KEY;
      const index = wholeOf(at);
      if (index === undefined) return NOT_INTEGER;
      const place = index < 0 ? before.length + index : index;
      if (place < 0 || place >= before.length) return OUT_OF_RANGE;
      work.put(key, 'list', before.with(place, item));
      return OK;
    },
  ],
  ['LINSERT', 5, insert],
  ['LREM', 4, remove],
  ['LPOS', -3, positions],
  [
    'LTRIM',
    4,
    (work, [key = '', from = '', to = '']) => {
      const before = work.value(key, 'list');
      const kept = part(before ?? [], from, to);
      if (!kept) return NOT_INTEGER;
      if (before) work.put(key, 'list', kept);
      return OK;
    },
  ],
  ['RPOPLPUSH', 3, (work, [from = '', to = '']) => move(work, from, to, false, true)],
  [
    'LMOVE',
    5,
    (work, [from = '', to = '', a, b]) =>
      isEnd(a) && isEnd(b) ? move(work, from, to, isLeft(a), isLeft(b)) : SYNTAX,
  ],
  ['LMPOP', -4, popFromFirst],
  [
    'BLMPOP',
    -5,
    (work, [time, ...args]) => {
      const found = popFromFirst(work, args);
      return found === NO_LIST ? waiting(time, NO_LIST) : found;
    },
  ],
  ['BLPOP', -3, blockingPop(true)],
  ['BRPOP', -3, blockingPop(false)],
  ['BLMOVE', 6, blockingMove],
  [
    'BRPOPLPUSH',
    4,
    (work, [from = '', to = '', time]) => blockingMove(work, [from, to, 'RIGHT', 'LEFT', time!]),
  ],
];
