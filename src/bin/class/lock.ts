/**
 * One writer at a time, for a class's folder and for a gradebook. The lock is the operating system's, which Node
 * offers only through SQLite: an open transaction on an empty database. A note beside it names the holder.
 *
 * The database is never deleted, because two processes could then lock different files of the same name.
 */
import { accessSync, constants, readFileSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { isRunning, replaceFileSync, targetOf, writeError } from '../../host/node/write-file.ts';

export interface Lock {
  /** Throws if the lock was lost, to a person or to another computer. Call it before each write. */
  check(): void;
  /** The end of the process releases the lock too. */
  readonly release: () => void;
}

const POLL_MS = 200;
const SQLITE_BUSY = 5;

/** Garbage collection would close a database, and so release its lock. */
const held = new Set<DatabaseSync>();

/** `onBusy` is called once if the lock is taken, and may throw to give up. Otherwise, this waits. */
export async function lockFile(path: string, onBusy: (holder: string) => void): Promise<Lock> {
  const target = targetOf(path);
  const stem = join(dirname(target), `.${basename(target)}.lock`);
  const file = `${stem}.db`;
  const note = `${stem}.txt`;
  let database = tryLock(file);
  if (!database) onBusy(holderIn(note));
  while (!database) {
    await sleep(POLL_MS);
    database = tryLock(file);
  }
  const own = `process ${process.pid} on ${hostname()}`;
  try {
    replaceFileSync(note, own, { fsync: false });
  } catch (error) {
    database.close();
    throw error;
  }
  held.add(database);
  return {
    check() {
      if (holderIn(note) !== own)
        throw new Error(`The lock on ${path} was lost. Run the command again.`);
    },
    release() {
      if (!held.delete(database)) return;
      try {
        if (holderIn(note) === own) rmSync(note);
      } finally {
        database.close();
      }
    },
  };
}

/** Undefined if the lock is taken. */
function tryLock(file: string): DatabaseSync | undefined {
  let database: DatabaseSync | undefined;
  try {
    // SQLite wouldn't say why it can't create the file.
    accessSync(dirname(file), constants.W_OK);
    database = new DatabaseSync(file);
    // With EXCLUSIVE, two takers at once could both fail. The write, which is never committed, fails for a
    // read-only file, where BEGIN alone would succeed without a lock.
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN IMMEDIATE; PRAGMA user_version = 1');
    return database;
  } catch (error) {
    database?.close();
    if ((error as { errcode?: number }).errcode === SQLITE_BUSY) return undefined;
    throw writeError(file, error);
  }
}

/** A new holder may not have written its note yet, so the note can be missing or a killed process's. */
function holderIn(note: string): string {
  let text = '';
  try {
    text = readFileSync(note, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
  const [, pid, host] = /^process (\d+) on (.*)$/.exec(text) ?? [];
  const isKnown = pid !== undefined && (host !== hostname() || isRunning(Number(pid)));
  return isKnown ? text : 'unknown process';
}
