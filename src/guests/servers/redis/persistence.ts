/** The files that outlive the server: a snapshot, and the commands since then as Redis writes them. */
import { bytesOfText, decodeGoJson, textOfBytes } from '../../../lib/base/index.ts';
import { SysError, errnoText, sys, type Sys } from '../../../linux/kernel/index.ts';
import { execute } from './commands.ts';
import { Dict } from './dict.ts';
import { requestOf, parseCommand } from './protocol.ts';
import { floatOf, shownFloat } from './replies.ts';
import type { Change } from './session.ts';
import { settingOf } from './settings.ts';
import type { Group, Stream } from './stream.ts';
import { DATABASES, Work, type Entry, type Keys, type Visitor, type World } from './work.ts';
import { errorOf } from '../privileges.ts';

/** The Redis versions that introduced RDB formats 7 to 12. */
const FORMATS = [3.2, 4, 5, 7, 7.2, 7.4];
const formatOf = (version: string) =>
  6 + FORMATS.filter((since) => parseFloat(version) >= since).length;
const MAGIC = /^REDIS(\d{4})\n/;

type Pairs = readonly (readonly [string, unknown])[];

/** Maps become lists of pairs; numbers without end have no place in JSON. */
function plain({ type, value, until }: Entry): readonly unknown[] {
  const time = until === undefined ? [] : [until];
  if (type === 'stream') {
    const groups = value.groups
      .entries()
      .map(([name, group]) => [name, { ...group, consumers: group.consumers.entries() }]);
    return [type, { ...value, groups }, ...time];
  }
  if (type === 'zset')
    return [type, value.entries().map(([name, score]) => [name, shownFloat(score)]), ...time];
  if (type === 'hash' || type === 'set') return [type, value.entries(), ...time];
  return [type, value, ...time];
}

function entryOf([type, value, until]: readonly unknown[]): Entry {
  const pairs = () => value as Pairs;
  const stream = () => {
    const own = value as Stream & { readonly groups: unknown };
    const groups = (own.groups as unknown as Pairs).map(([name, group]) => {
      const { consumers } = group as { readonly consumers: readonly (readonly [string, number])[] };
      return [name, { ...(group as Group), consumers: Dict.ordered(consumers) }] as const;
    });
    return { ...own, groups: Dict.ordered(groups) };
  };
  const values: Readonly<Record<string, () => unknown>> = {
    string: () => value,
    list: () => value,
    stream,
    hash: () => Dict.ordered(pairs()),
    set: () => Dict.ordered(pairs()),
    zset: () => Dict.ordered(pairs().map(([name, score]) => [name, floatOf(score as string)!])),
  };
  const kept = values[type as string]!();
  return { type, value: kept, ...(until !== undefined && { until }) } as Entry;
}

const dumped = ({ databases, version }: World) =>
  `REDIS${String(formatOf(version)).padStart(4, '0')}\n` +
  JSON.stringify(
    databases.map((keys) => keys.entries().map(([key, entry]) => [key, ...plain(entry)])),
  );

function restored(text: string): readonly Keys[] | undefined {
  const all = MAGIC.test(text) ? decodeGoJson(text.replace(MAGIC, '')) : undefined;
  if (!Array.isArray(all) || all.length !== DATABASES) return undefined;
  return (all as (readonly (readonly unknown[])[])[]).map((keys) =>
    Dict.hashed(keys.map(([key, ...entry]) => [key as string, entryOf(entry)] as const).reverse()),
  );
}

const FOLDER = 'appendonlydir';
const BASE = 'appendonly.aof.1.base.rdb';
const MORE = 'appendonly.aof.1.incr.aof';
const MANIFEST = `file ${BASE} seq 1 type b\nfile ${MORE} seq 1 type i\n`;

/** Does the same whenever it is done. */
const PLAIN =
  /^(del|unlink|incr(by)?|decr(by)?|append|m?set(nx)?|[lr](push|pop)x?|lset|lrem|ltrim|linsert|lmove|rpoplpush|h(m?set|del|incrby|setnx)|sadd|srem|smove|zadd|zrem|zincrby|renamenx?|persist|flushall|flushdb|swapdb)$/i;

/** Commands that make a key what it is. */
function makers(key: string, entry: Entry | undefined): readonly (readonly string[])[] {
  if (!entry) return [['DEL', key]];
  const { type, value, until } = entry;
  const time = until === undefined ? [] : [['PEXPIREAT', key, String(until)]];
  if (type === 'string')
    return [['SET', key, value, ...(until === undefined ? [] : ['PXAT', String(until)])]];
  if (type === 'list') return [['DEL', key], ['RPUSH', key, ...value], ...time];
  if (type === 'hash') return [['DEL', key], ['HSET', key, ...value.entries().flat()], ...time];
  if (type === 'set') return [['DEL', key], ['SADD', key, ...value.keys()], ...time];
  if (type === 'zset') {
    const scores = value.entries().flatMap(([name, score]) => [shownFloat(score), name]);
    return [['DEL', key], ['ZADD', key, ...scores], ...time];
  }
  const last = value.entries.at(-1);
  const id = last ? last.id.join('-') : '';
  return last ? [['XADD', key, id, ...last.fields], ...time] : [];
}

function logged(world: World, { words, changed, index }: Change): string {
  const head = ['SELECT', String(index)];
  const isPlain = PLAIN.test(words[0]!) && !(/^set$/i.test(words[0]!) && words.length > 3);
  if (isPlain || !changed) return requestOf(head) + requestOf(words);
  const keys = new Map(changed.map(([own, key]) => [`${own} ${key}`, [own, key] as const]));
  return [...keys.values()]
    .flatMap(([own, key]) => [
      ['SELECT', String(own)],
      ...makers(key, world.databases[own]!.get(key)),
    ])
    .map(requestOf)
    .join('');
}

/** Says what goes wrong. */
type Say = (mark: string, text: string) => Sys<void>;

export function* saveSnapshot(world: World, say: Say): Sys<World> {
  const path = settingOf(world, 'dbfilename');
  const { unixUs } = yield* sys.clock();
  const temporary = `temp-${yield* sys.getpid()}.rdb`;
  const error =
    (yield* errorOf(sys.writeFile(temporary, dumped(world), 0o600))) ??
    (yield* errorOf(sys.rename(temporary, path)));
  if (error) {
    yield* sys.attempt(sys.unlink(temporary));
    const file = `${temporary} (in server root dir ${yield* sys.getcwd()})`;
    yield* say(
      '#',
      `Failed opening the temp RDB file ${file} for saving: ${errnoText(error.errno)}`,
    );
    return { ...world, saveFailed: true };
  }
  yield* say('*', 'DB saved on disk');
  return { ...world, saveFailed: false, changes: 0, savedAt: Math.floor(unixUs / 1000) };
}

export function* keepCommands(world: World, changes: readonly Change[]): Sys<void> {
  const text = changes.map((change) => logged(world, change)).join('');
  const path = `${FOLDER}/${MORE}`;
  const fd = yield* sys.attempt(sys.open(path, { write: true, append: true, create: true }, 0o600));
  if (fd instanceof SysError) return;
  yield* sys.write(fd, bytesOfText(text));
  yield* sys.close(fd);
}

/** Begins the log of commands anew, with all there is. */
export function* rewriteLog(world: World): Sys<void> {
  yield* sys.attempt(sys.mkdir(FOLDER, 0o755));
  yield* sys.attempt(sys.writeFile(`${FOLDER}/${BASE}`, dumped(world), 0o600));
  yield* sys.attempt(sys.writeFile(`${FOLDER}/${MORE}`, '', 0o600));
  yield* sys.attempt(sys.writeFile(`${FOLDER}/appendonly.aof.manifest`, MANIFEST, 0o600));
}

export const EMPTY: readonly Keys[] = Array.from({ length: DATABASES }, () => Dict.hashed<Entry>());

function* loaded(path: string, version: string, say: Say): Sys<readonly Keys[] | undefined> {
  const text = yield* sys.attempt(sys.readText(path));
  const databases = text instanceof SysError ? undefined : restored(text);
  if (!databases) return undefined;
  const { mtimeUs } = yield* sys.stat(path);
  const { unixUs } = yield* sys.clock();
  const count = databases.reduce((sum, { size }) => sum + size, 0);
  yield* say('*', `Loading RDB produced by version ${version}`);
  yield* say('*', `RDB age ${Math.floor((unixUs - mtimeUs) / 1_000_000)} seconds`);
  yield* say('*', 'RDB memory usage when created 0.84 Mb');
  yield* say('*', `Done loading RDB, keys loaded: ${count}, keys expired: 0.`);
  return databases;
}

/** The log lines with which the server refuses its data files; empty if it can use them. */
export function* loadErrors(world: World): Sys<string[]> {
  const appends = settingOf(world, 'appendonly') === 'yes';
  const denied =
    appends &&
    ((yield* errorOf(sys.makeDirectories(FOLDER))) ??
      (yield* errorOf(sys.access(FOLDER, { write: true }))));
  if (denied) return [`Can't open or create append-only dir ${FOLDER}: ${errnoText(denied.errno)}`];
  const fatal = (reason: string) => `Fatal error loading the DB: ${reason}. Exiting.`;
  const text = yield* sys.attempt(
    sys.readText(appends ? `${FOLDER}/${BASE}` : settingOf(world, 'dbfilename')),
  );
  if (text instanceof SysError)
    return text.errno === 'ENOENT' ? [] : [fatal(errnoText(text.errno))];
  const format = Number(MAGIC.exec(text)?.[1] ?? 0);
  if (format <= formatOf(world.version)) return [];
  return [`Can't handle RDB format version ${format}`, fatal('Invalid argument')];
}

/** What is on the disk, put into a new world. */
export function* load(world: World, say: Say): Sys<World> {
  const { version } = world;
  if (settingOf(world, 'appendonly') !== 'yes') {
    const databases = yield* loaded(settingOf(world, 'dbfilename'), version, say);
    if (!databases) return world;
    yield* say('*', 'DB loaded from disk: 0.000 seconds');
    return { ...world, databases };
  }
  const more = yield* sys.attempt(sys.readFile(`${FOLDER}/${MORE}`));
  if (more instanceof SysError) {
    yield* rewriteLog(world);
    yield* say('*', `Creating AOF base file ${BASE} on server start`);
    yield* say('*', `Creating AOF incr file ${MORE} on server start`);
    return world;
  }
  yield* say('*', 'Reading RDB base file on AOF loading...');
  const databases = yield* loaded(`${FOLDER}/${BASE}`, version, say);
  yield* say('*', `DB loaded from base file ${BASE}: 0.000 seconds`);
  const next = replayed({ ...world, databases: databases ?? EMPTY }, textOfBytes(more));
  yield* say('*', `DB loaded from incr file ${MORE}: 0.000 seconds`);
  yield* say('*', 'DB loaded from append only file: 0.000 seconds');
  yield* say('*', `Opening AOF incr file ${MORE} on server start`);
  return next;
}

const NOBODY: Visitor = {
  fd: -1,
  id: 0,
  peer: '',
  name: '',
  index: 0,
  begunAt: 0,
  askedAt: 0,
  last: '',
  channels: [],
  patterns: [],
  isMonitor: false,
};

/** At the beginning of time, when nothing is over yet. */
function replayed(world: World, text: string): World {
  const work = new Work(world, NOBODY, 0);
  for (let at = 0; at < text.length;) {
    const parsed = parseCommand(text.slice(at, at + 1_000_000));
    if (!parsed || parsed.fault !== undefined) break;
    if (parsed.words.length > 0) execute(work, parsed.words);
    at += parsed.length;
  }
  return { ...work.after(), changes: 0 };
}
