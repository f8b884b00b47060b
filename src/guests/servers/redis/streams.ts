/** Streams: entries are added, read and taken away. */
import { Dict } from './dict.ts';
import { NOT_INTEGER, NO_LIST, OK, SYNTAX, failure, wholeOf, type Reply } from './replies.ts';
import {
  LARGEST,
  ZERO,
  compareIds,
  idOf,
  shownId,
  type Group,
  type Id,
  type Stream,
  type StreamEntry,
} from './stream.ts';
import type { Blocked, Table, Work } from './work.ts';

export const BAD_ID = failure('ERR Invalid stream ID specified as stream command argument');
const EMPTY: Stream = {
  entries: [],
  last: ZERO,
  added: 0,
  deleted: ZERO,
  groups: Dict.ordered<Group>(),
};

export const shownEntry = ({ id, fields }: StreamEntry): Reply => [shownId(id), fields];

interface Trim {
  readonly most?: number;
  readonly least?: Id;
}

/** `MAXLEN ~ 1000`, `MINID 5-0`, perhaps with a LIMIT; gives how many words it took. */
function readTrim(args: readonly string[]): readonly [Trim, number] | Reply | undefined {
  const word = args[0]?.toUpperCase();
  if (word !== 'MAXLEN' && word !== 'MINID') return undefined;
  let at = 1;
  if (args[at] === '~' || args[at] === '=') at++;
  const text = args[at++];
  if (args[at]?.toUpperCase() === 'LIMIT') at += 2;
  if (word === 'MINID') {
    const least = idOf(text ?? '', 0);
    return least ? [{ least }, at] : BAD_ID;
  }
  const most = wholeOf(text);
  if (most === undefined) return NOT_INTEGER;
  return most < 0 ? failure('ERR The MAXLEN argument must be >= 0.') : [{ most }, at];
}
const isTrim = (value: unknown): value is readonly [Trim, number] =>
  Array.isArray(value) && typeof value[0] === 'object' && value.length === 2;

function trimmed(stream: Stream, { most = Infinity, least }: Trim): Stream {
  const { entries } = stream;
  const first = Math.max(0, entries.length - most);
  const kept = entries
    .slice(first)
    .filter((entry) => least === undefined || compareIds(entry.id, least) >= 0);
  return kept.length === entries.length ? stream : { ...stream, entries: kept };
}

/** The id that `*`, `5-*` or a whole one asks for. */
function nextId(text: string, last: Id, now: number): Id | Reply {
  const small = failure(
    'ERR The ID specified in XADD is equal or smaller than the target stream top item',
  );
  if (text === '*') return now > last[0] ? [now, 0] : [last[0], last[1] + 1];
  const open = /^(\d{1,20})-\*$/.exec(text)?.[1];
  if (open !== undefined) {
    const ms = Number(open);
    if (ms < last[0]) return small;
    return ms === last[0] ? [ms, last[1] + 1] : [ms, 0];
  }
  const id = idOf(text, 0);
  if (!id) return BAD_ID;
  if (compareIds(id, ZERO) === 0)
    return failure('ERR The ID specified in XADD must be greater than 0-0');
  return compareIds(id, last) <= 0 ? small : id;
}
const isId = (value: unknown): value is Id =>
  Array.isArray(value) && value.length === 2 && typeof value[0] === 'number';

function add(work: Work, [key = '', ...given]: readonly string[]): Reply {
  let args = given;
  let makes = true;
  let trim: Trim = {};
  for (;;) {
    const read = readTrim(args);
    if (/^nomkstream$/i.test(args[0] ?? '')) {
      makes = false;
      args = args.slice(1);
    } else if (isTrim(read)) {
      trim = read[0];
      args = args.slice(read[1]);
    } else if (read !== undefined) return read as Reply;
    else break;
  }
  const [text = '', ...fields] = args;
  if (fields.length === 0 || fields.length % 2 === 1)
    return failure("ERR wrong number of arguments for 'xadd' command");
  const old = work.value(key, 'stream');
  if (!old && !makes) return null;
  const stream = old ?? EMPTY;
  const id = nextId(text, stream.last, work.now);
  if (!isId(id)) return id;
  const entries = [...stream.entries, { id, fields }];
  const next = { ...stream, entries, last: id, added: stream.added + 1 };
  work.put(key, 'stream', trimmed(next, trim));
  return shownId(id);
}

/** A border of XRANGE: `-`, `+`, `5-1`, or `(5-1` without it. */
function borderOf(text: string, isEnd: boolean): Id | undefined {
  if (text === '-') return ZERO;
  if (text === '+') return LARGEST;
  const isOpen = text.startsWith('(');
  const id = idOf(isOpen ? text.slice(1) : text, isEnd ? LARGEST[1] : 0);
  if (!id || !isOpen) return id;
  if (isEnd) return id[1] > 0 ? [id[0], id[1] - 1] : [id[0] - 1, LARGEST[1]];
  return [id[0], id[1] + 1];
}

export function between(entries: readonly StreamEntry[], from: Id, to: Id): readonly StreamEntry[] {
  return entries.filter(({ id }) => compareIds(id, from) >= 0 && compareIds(id, to) <= 0);
}

function range(work: Work, args: readonly string[], isReverse: boolean): Reply {
  const [key = '', a = '', b = '', word, many] = args;
  const [from, to] = isReverse ? [b, a] : [a, b];
  const first = borderOf(from, false);
  const last = borderOf(to, true);
  if (!first || !last) return BAD_ID;
  if (word !== undefined && !/^count$/i.test(word)) return SYNTAX;
  const count = word === undefined ? Infinity : wholeOf(many);
  if (count === undefined) return NOT_INTEGER;
  if (count <= 0) return NO_LIST;
  const found = between(work.value(key, 'stream')?.entries ?? [], first, last);
  return (isReverse ? found.toReversed() : found).slice(0, count).map(shownEntry);
}

export interface Reading {
  readonly count: number;
  readonly blockMs: number | undefined;
  readonly isQuiet: boolean;
  readonly keys: readonly string[];
  readonly ids: readonly string[];
}

export const isReading = (found: Reading | Reply): found is Reading =>
  typeof found === 'object' && found !== null && 'ids' in found;

/** `COUNT 2 BLOCK 0 STREAMS a b 0 0` */
export function readReading(args: readonly string[], command: string): Reading | Reply {
  let count: number = Infinity;
  let blockMs: number | undefined = undefined;
  let isQuiet: boolean = false;
  for (let i = 0; i < args.length; i++) {
    const word = args[i]!.toUpperCase();
    if (word === 'NOACK') isQuiet = true;
    else if (word === 'COUNT' || word === 'BLOCK') {
      const value = wholeOf(args[++i]);
      if (value === undefined)
        return word === 'COUNT'
          ? NOT_INTEGER
          : failure('ERR timeout is not an integer or out of range');
      if (word === 'COUNT') count = value <= 0 ? Infinity : value;
      else if (value < 0) return failure('ERR timeout is negative');
      else blockMs = value;
    } else if (word === 'STREAMS') {
      const rest = args.slice(i + 1);
      if (rest.length === 0 || rest.length % 2 === 1)
        return failure(
          `ERR Unbalanced '${command}' list of streams: for each stream key an ID or '${command === 'xread' ? '$' : '>'}' must be specified.`,
        );
      const half = rest.length / 2;
      return { count, blockMs, isQuiet, keys: rest.slice(0, half), ids: rest.slice(half) };
    } else return SYNTAX;
  }
  return SYNTAX;
}

function read(work: Work, args: readonly string[]): Reply | Blocked {
  const reading = readReading(args, 'xread');
  if (!isReading(reading)) return reading;
  const { keys, ids, count, blockMs } = reading;
  const found: Reply[] = [];
  for (const [i, key] of keys.entries()) {
    const stream = work.value(key, 'stream');
    const id = ids[i] === '$' ? (stream?.last ?? ZERO) : idOf(ids[i]!, 0);
    if (!id) return BAD_ID;
    const fresh = (stream?.entries ?? []).filter((entry) => compareIds(entry.id, id) > 0);
    if (fresh.length > 0) found.push([key, fresh.slice(0, count).map(shownEntry)]);
  }
  if (found.length > 0) return found;
  return blockMs === undefined ? NO_LIST : { blockMs, otherwise: NO_LIST };
}

/** Who waits for what comes after `$` means what is there now. */
export function settledArgs(
  work: Work,
  [name = '', ...args]: readonly string[],
): readonly string[] {
  const at = args.findIndex((arg) => /^streams$/i.test(arg));
  if (!/^xread$/i.test(name) || at < 0) return [name, ...args];
  const keys = args.slice(at + 1);
  const half = keys.length / 2;
  return [
    name,
    ...args.map((arg, i) => {
      if (arg !== '$' || i <= at + half) return arg;
      const entry = work.entry(args[i - half]!);
      return shownId(entry?.type === 'stream' ? entry.value.last : ZERO);
    }),
  ];
}

export const STREAMS: Table = [
  ['XADD', -5, add],
  ['XLEN', 2, (work, [key = '']) => work.value(key, 'stream')?.entries.length ?? 0],
  ['XRANGE', -4, (work, args) => range(work, args, false)],
  ['XREVRANGE', -4, (work, args) => range(work, args, true)],
  ['XREAD', -4, read],
  [
    'XDEL',
    -3,
    (work, [key = '', ...texts]) => {
      const stream = work.value(key, 'stream');
      const ids = texts.map((text) => idOf(text, 0));
      if (ids.includes(undefined)) return BAD_ID;
      if (!stream) return 0;
      const gone = new Set(ids.map((id) => shownId(id!)));
      const entries = stream.entries.filter(({ id }) => !gone.has(shownId(id)));
      work.put(key, 'stream', { ...stream, entries });
      return stream.entries.length - entries.length;
    },
  ],
  [
    'XTRIM',
    -4,
    (work, [key = '', ...args]) => {
      const trim = readTrim(args);
      if (!isTrim(trim)) return (trim as Reply | undefined) ?? SYNTAX;
      const stream = work.value(key, 'stream');
      if (!stream) return 0;
      const next = trimmed(stream, trim[0]);
      work.put(key, 'stream', next);
      return stream.entries.length - next.entries.length;
    },
  ],
  [
    'XSETID',
    -3,
    (work, [key = '', text = '']) => {
      const id = idOf(text, 0);
      if (!id) return BAD_ID;
      const stream = work.value(key, 'stream');
      if (!stream) return failure('ERR no such key');
      const top = stream.entries.at(-1)?.id ?? ZERO;
      if (compareIds(id, top) < 0)
        return failure('ERR The ID specified in XSETID is smaller than the target stream top item');
      work.put(key, 'stream', { ...stream, last: id });
      return OK;
    },
  ],
];
