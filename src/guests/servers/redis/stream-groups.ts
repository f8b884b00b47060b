/** Groups of consumers that share the entries of a stream. */
import { Dict } from './dict.ts';
import { NOT_INTEGER, NO_LIST, OK, SYNTAX, failure, wholeOf, type Reply } from './replies.ts';
import {
  ZERO,
  compareIds,
  idOf,
  shownId,
  type Group,
  type Id,
  type Pending,
  type Stream,
} from './stream.ts';
import { BAD_ID, isReading, readReading, shownEntry } from './streams.ts';
import type { Blocked, Table, Work } from './work.ts';

const NO_STREAM = failure(
  'ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.',
);
const noGroup = (name: string, key: string) =>
  failure(`NOGROUP No such consumer group '${name}' for key name '${key}'`);

const withGroup = (work: Work, key: string, stream: Stream, name: string, group: Group) =>
  work.put(key, 'stream', { ...stream, groups: stream.groups.with(name, group) });

const startOf = (text: string, stream: Stream): Id | undefined =>
  text === '$' ? stream.last : idOf(text, 0);

function create(
  work: Work,
  [key = '', name = '', text = '', ...options]: readonly string[],
): Reply {
  const makes = options.some((option) => /^mkstream$/i.test(option));
  const old = work.value(key, 'stream');
  if (!old && !makes) return NO_STREAM;
  const stream: Stream = old ?? {
    entries: [],
    last: ZERO,
    added: 0,
    deleted: ZERO,
    groups: Dict.ordered<Group>(),
  };
  const last = startOf(text, stream);
  if (!last) return BAD_ID;
  if (stream.groups.has(name)) return failure('BUSYGROUP Consumer Group name already exists');
  withGroup(work, key, stream, name, { last, pending: [], consumers: Dict.ordered(), read: 0 });
  return OK;
}

const HELP = 'Try XGROUP HELP.';

function group(work: Work, [what = '', ...args]: readonly string[]): Reply {
  const command = what.toUpperCase();
  const [key = '', name = '', more = ''] = args;
  if (command === 'CREATE')
    return args.length < 3
      ? failure("ERR wrong number of arguments for 'xgroup|create' command")
      : create(work, args);
  if (!/^(DESTROY|SETID|CREATECONSUMER|DELCONSUMER)$/.test(command))
    return failure(`ERR unknown subcommand '${what}'. ${HELP}`);
  const stream = work.value(key, 'stream');
  if (!stream) return NO_STREAM;
  const own = stream.groups.get(name);
  if (command === 'DESTROY') {
    if (own) work.put(key, 'stream', { ...stream, groups: stream.groups.without(name) });
    return Number(own !== undefined);
  }
  if (!own) return noGroup(name, key);
  if (command === 'SETID') {
    const last = startOf(more, stream);
    if (!last) return BAD_ID;
    withGroup(work, key, stream, name, { ...own, last });
    return OK;
  }
  if (command === 'CREATECONSUMER') {
    if (own.consumers.has(more)) return 0;
    withGroup(work, key, stream, name, { ...own, consumers: own.consumers.with(more, work.now) });
    return 1;
  }
  const pending = own.pending.filter((one) => one.consumer !== more);
  const consumers = own.consumers.without(more);
  withGroup(work, key, stream, name, { ...own, pending, consumers });
  return own.pending.length - pending.length;
}

function read(work: Work, args: readonly string[]): Reply | Blocked {
  const [word = '', name = '', consumer = '', ...rest] = args;
  if (!/^group$/i.test(word)) return SYNTAX;
  const reading = readReading(rest, 'xreadgroup');
  if (!isReading(reading)) return reading;
  const { keys, ids, count, blockMs, isQuiet } = reading;
  const found: Reply[] = [];
  for (const [i, key] of keys.entries()) {
    const stream = work.value(key, 'stream');
    const own = stream?.groups.get(name);
    if (!stream || !own)
      return failure(
        `NOGROUP No such key '${key}' or consumer group '${name}' in XREADGROUP with GROUP option`,
      );
    const consumers = own.consumers.with(consumer, work.now);
    if (ids[i] !== '>') {
      // What this consumer has and did not acknowledge.
      const from = idOf(ids[i]!, 0);
      if (!from) return BAD_ID;
      const mine = own.pending.filter(
        (one) => one.consumer === consumer && compareIds(one.id, from) > 0,
      );
      const entries = mine.slice(0, count).map((one): Reply => {
        const entry = stream.entries.find(({ id }) => compareIds(id, one.id) === 0);
        return entry ? shownEntry(entry) : [shownId(one.id), null];
      });
      found.push([key, entries]);
      continue;
    }
    const fresh = stream.entries.filter(({ id }) => compareIds(id, own.last) > 0).slice(0, count);
    if (fresh.length === 0) continue;
    const more = isQuiet
      ? []
      : fresh.map(({ id }): Pending => ({ id, consumer, at: work.now, count: 1 }));
    withGroup(work, key, stream, name, {
      last: fresh.at(-1)!.id,
      pending: [...own.pending, ...more],
      consumers,
      read: own.read + fresh.length,
    });
    found.push([key, fresh.map(shownEntry)]);
  }
  if (found.length > 0) return found;
  return blockMs === undefined ? NO_LIST : { blockMs, otherwise: NO_LIST };
}

function acknowledge(work: Work, [key = '', name = '', ...texts]: readonly string[]): Reply {
  const ids = texts.map((text) => idOf(text, 0));
  if (ids.includes(undefined)) return BAD_ID;
  const stream = work.value(key, 'stream');
  const own = stream?.groups.get(name);
  if (!stream || !own) return 0;
  const gone = new Set(ids.map((id) => shownId(id!)));
  const pending = own.pending.filter(({ id }) => !gone.has(shownId(id)));
  withGroup(work, key, stream, name, { ...own, pending });
  return own.pending.length - pending.length;
}

function pendingOf(work: Work, [key = '', name = '', ...args]: readonly string[]): Reply {
  const own = work.value(key, 'stream')?.groups.get(name);
  if (!own) return failure(`NOGROUP No such key '${key}' or consumer group '${name}'`);
  const pending = own.pending.toSorted((a, b) => compareIds(a.id, b.id));
  if (args.length === 0) {
    const first = pending[0];
    const last = pending.at(-1);
    if (!first || !last) return [0, null, null, NO_LIST];
    const names = [...new Set(pending.map((one) => one.consumer))].sort();
    const counts = names.map((consumer) => [
      consumer,
      String(pending.filter((one) => one.consumer === consumer).length),
    ]);
    return [pending.length, shownId(first.id), shownId(last.id), counts];
  }
  const [idle, rest] = /^idle$/i.test(args[0]!) ? [Number(args[1]), args.slice(2)] : [0, args];
  const [from = '-', to = '+', many, consumer] = rest;
  const count = wholeOf(many);
  if (count === undefined) return rest.length < 3 ? SYNTAX : NOT_INTEGER;
  const first = from === '-' ? ZERO : idOf(from, 0);
  const last = to === '+' ? ([Infinity, 0] as const) : idOf(to, Infinity);
  if (!first || !last) return BAD_ID;
  return pending
    .filter(
      (one) =>
        compareIds(one.id, first) >= 0 &&
        compareIds(one.id, last) <= 0 &&
        work.now - one.at >= idle &&
        (consumer === undefined || one.consumer === consumer),
    )
    .slice(0, count)
    .map((one) => [shownId(one.id), one.consumer, work.now - one.at, one.count]);
}

/** XCLAIM and XAUTOCLAIM: entries that somebody has had for long go to another consumer. */
function claim(
  work: Work,
  stream: Stream,
  [key, name, consumer]: readonly [string, string, string],
  chosen: readonly Pending[],
): Reply[] {
  const own = stream.groups.get(name)!;
  const ids = new Set(chosen.map(({ id }) => shownId(id)));
  const pending = own.pending.map((one) =>
    ids.has(shownId(one.id)) ? { ...one, consumer, at: work.now, count: one.count + 1 } : one,
  );
  const consumers = own.consumers.with(consumer, work.now);
  withGroup(work, key, stream, name, { ...own, pending, consumers });
  return stream.entries.filter(({ id }) => ids.has(shownId(id))).map(shownEntry);
}

function claimSome(work: Work, args: readonly string[]): Reply {
  const [key = '', name = '', consumer = '', least, ...rest] = args;
  const idle = wholeOf(least);
  if (idle === undefined) return failure('ERR Invalid min-idle-time argument for XCLAIM');
  const stream = work.value(key, 'stream');
  const own = stream?.groups.get(name);
  if (!stream || !own) return failure(`NOGROUP No such key '${key}' or consumer group '${name}'`);
  const ids = rest.filter((text) => /^\d/.test(text)).map((text) => shownId(idOf(text, 0)!));
  const chosen = own.pending.filter(
    (one) => ids.includes(shownId(one.id)) && work.now - one.at >= idle,
  );
  const entries = claim(work, stream, [key, name, consumer], chosen);
  return rest.some((word) => /^justid$/i.test(word))
    ? chosen.map(({ id }) => shownId(id))
    : entries;
}

function claimAll(work: Work, args: readonly string[]): Reply {
  const [key = '', name = '', consumer = '', least, from = '0', word, many] = args;
  const idle = wholeOf(least);
  const start = idOf(from, 0);
  if (idle === undefined) return failure('ERR Invalid min-idle-time argument for XAUTOCLAIM');
  if (!start) return BAD_ID;
  const stream = work.value(key, 'stream');
  const own = stream?.groups.get(name);
  if (!stream || !own) return failure(`NOGROUP No such key '${key}' or consumer group '${name}'`);
  const count = /^count$/i.test(word ?? '') ? (wholeOf(many) ?? 100) : 100;
  const all = own.pending.filter(
    (one) => compareIds(one.id, start) >= 0 && work.now - one.at >= idle,
  );
  const next = all[count];
  return [
    next ? shownId(next.id) : '0-0',
    claim(work, stream, [key, name, consumer], all.slice(0, count)),
    [],
  ];
}

function info(work: Work, [what = '', key = '', name = '']: readonly string[]): Reply {
  const command = what.toUpperCase();
  if (!/^(STREAM|GROUPS|CONSUMERS)$/.test(command))
    return failure(`ERR unknown subcommand '${what}'. Try XINFO HELP.`);
  const stream = work.value(key, 'stream');
  if (!stream) return failure('ERR no such key');
  const { entries, last, groups, added, deleted } = stream;
  if (command === 'GROUPS')
    return groups
      .entries()
      .map(([group, own]) => [
        'name',
        group,
        'consumers',
        own.consumers.size,
        'pending',
        own.pending.length,
        'last-delivered-id',
        shownId(own.last),
        'entries-read',
        own.read === 0 ? null : own.read,
        'lag',
        entries.filter(({ id }) => compareIds(id, own.last) > 0).length,
      ]);
  if (command === 'CONSUMERS') {
    const own = groups.get(name);
    if (!own) return noGroup(name, key);
    return own.consumers
      .entries()
      .map(([consumer, seen]) => [
        'name',
        consumer,
        'pending',
        own.pending.filter((one) => one.consumer === consumer).length,
        'idle',
        work.now - seen,
        'inactive',
        work.now - seen,
      ]);
  }
  const first = entries[0];
  const end = entries.at(-1);
  return [
    'length',
    entries.length,
    'radix-tree-keys',
    1,
    'radix-tree-nodes',
    2,
    'last-generated-id',
    shownId(last),
    'max-deleted-entry-id',
    shownId(deleted),
    'entries-added',
    added,
    'recorded-first-entry-id',
    shownId(first?.id ?? ZERO),
    'groups',
    groups.size,
    'first-entry',
    first ? shownEntry(first) : null,
    'last-entry',
    end ? shownEntry(end) : null,
  ];
}

export const STREAM_GROUPS: Table = [
  ['XGROUP', -2, group],
  ['XREADGROUP', -7, read],
  ['XACK', -4, acknowledge],
  ['XPENDING', -3, pendingOf],
  ['XCLAIM', -6, claimSome],
  ['XAUTOCLAIM', -6, claimAll],
  ['XINFO', -2, info],
];
