/**
 * The files of a database server: all of its data in one, and a log with what has changed since. The log is taken
 * over once it is as long as the data, so that many small changes do not write everything each time.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { EMPTY_DATABASE, type Database } from './database.ts';
import { changeBetween, changed, type Change } from './changes.ts';
import type { Cluster } from './cluster.ts';
import { said } from './errors.ts';

const FILE = 'cluster.json';
/** As much as the disk of a small machine. */
const LETTERS_MAX = 100_000_000;
/** A log this short is never worth taking over. */
const LOG_LEAST = 65_536;

const full = () =>
  said('53100', 'could not extend file "base/16384/16385": No space left on device', {
    hint: 'Check free disk space.',
  });

/** A log belongs to the data of that size; what an earlier one left behind is nobody's. */
const logOf = (folder: string, bytes: number) => `${folder}/cluster-${bytes}.log`;

function* sizeOf(path: string): Sys<number | undefined> {
  const stat = yield* sys.attempt(sys.stat(path));
  return stat instanceof SysError ? undefined : stat.size;
}

export function* loadCluster(folder: string): Sys<Cluster | undefined> {
  const text = yield* sys.attempt(sys.readText(`${folder}/${FILE}`));
  if (text instanceof SysError) return undefined;
  const size = (yield* sizeOf(`${folder}/${FILE}`)) ?? 0;
  const log = yield* sys.attempt(sys.readText(logOf(folder, size)));
  return clusterIn(text, log instanceof SysError ? '' : log);
}

/** Undefined for what is no such data: somebody else may have written it. */
function clusterIn(text: string, log: string): Cluster | undefined {
  try {
    let value = JSON.parse(text) as Partial<Cluster> | null;
    for (const change of changesIn(log)) value = changed(value, change) as Partial<Cluster>;
    const { databases, roles } = value ?? {};
    if (!databases || !roles) return undefined;
    const whole = Object.entries(databases).map(([name, own]) => [name, revived(own)] as const);
    return { ...value, databases: Object.fromEntries(whole), roles };
  } catch {
    return undefined;
  }
}

/** A line that the disk had no more room for was refused, and does not count. */
function changesIn(log: string): Change[] {
  return log.split('\n').flatMap((line) => {
    try {
      return line === '' ? [] : [JSON.parse(line) as Change];
    } catch {
      return [];
    }
  });
}

/** Tables of sessions are gone with these. */
function revived(own: Database): Database {
  const tables = Object.entries(own.tables ?? {}).filter(
    ([, { session }]) => session === undefined,
  );
  return { ...EMPTY_DATABASE, ...own, tables: Object.fromEntries(tables) };
}

/** Refuses what no disk has room for, before anybody is told that it is kept. */
export function* saveCluster(folder: string, cluster: Cluster): Sys<void> {
  const path = `${folder}/${FILE}`;
  const before = yield* sizeOf(path);
  const text = JSON.stringify(cluster);
  if (text.length > LETTERS_MAX) throw full();
  const bytes = encodeUtf8(text);
  // The old log is not to belong to the new data.
  const whole = bytes.length === before ? encodeUtf8(`${text}\n`) : bytes;
  yield* kept(sys.writeFile(path, whole, 0o600));
  if (before !== undefined) yield* sys.attempt(sys.unlink(logOf(folder, before)));
}

/** As `saveCluster`, where the files hold `before`. */
export function* saveChange(folder: string, before: Cluster, after: Cluster): Sys<void> {
  const change = changeBetween(before, after);
  if (!change) return;
  const size = yield* sizeOf(`${folder}/${FILE}`);
  if (size === undefined) return yield* saveCluster(folder, after);
  const log = logOf(folder, size);
  const line = encodeUtf8(`\n${JSON.stringify(change)}`);
  const length = ((yield* sizeOf(log)) ?? 0) + line.length;
  if (length > Math.max(size, LOG_LEAST)) return yield* saveCluster(folder, after);
  yield* kept(append(log, line));
}

function* append(path: string, data: Uint8Array): Sys<void> {
  const fd = yield* sys.open(path, { write: true, create: true, append: true }, 0o600);
  try {
    yield* sys.write(fd, data);
  } finally {
    yield* sys.close(fd);
  }
}

function* kept(work: Sys<void>): Sys<void> {
  const done = yield* sys.attempt(work);
  if (done instanceof SysError) throw done.errno === 'EINTR' ? done : full();
}
