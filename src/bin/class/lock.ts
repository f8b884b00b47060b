/**
 * One writer at a time, for a class's folder and for a gradebook. The lock is a hidden file that names its holder.
 *
 * The library takes a lock for stale when its holder stops refreshing it, as a busy, suspended or sleeping process
 * does. So that rule decides only about holders on other computers. A holder on this one is alive while its
 * process exists and its UDP port is bound. The idle port tells it from a later process with the same ID.
 */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import lockfile from 'proper-lockfile';
import { isRunning, targetOf, writeError } from '../../host/node/write-file.ts';

export interface Lock {
  /** Throws if the lock was lost, to a person or to another computer. Call it before each write. */
  check(): void;
  /** The end of the process releases the lock too. */
  readonly release: () => void;
}

const STALE_MS = 10_000;
const POLL_MS = 200;
const HOLDER = /^process (\d+) on (.*), port (\d+)$/;

/** `onBusy` is called once if another process has the lock, and may throw to give up. Otherwise, this waits. */
export async function lockFile(path: string, onBusy: (holder: string) => void): Promise<Lock> {
  const target = targetOf(path);
  const file = join(dirname(target), `.${basename(target)}.lock`);
  const socket = await bind(0);
  const own = `process ${process.pid} on ${hostname()}, port ${socket?.address().port ?? 0}`;
  const isOwn = () => holderOf(file) === own;
  // A holder elsewhere counts as alive once it has outlasted a stale lock.
  const doubtUntil = performance.now() + STALE_MS + 2000;
  for (let isTold = false; ; await sleep(POLL_MS)) {
    const holder = holderOf(file);
    const isAlive = await isAliveHere(holder);
    const unlock = !isAlive && take(path, file, own, { holder, isDead: isAlive === false });
    if (unlock)
      return {
        check() {
          if (!isOwn()) throw new Error(`The lock on ${path} was lost. Run the command again.`);
        },
        release() {
          unlock();
          socket?.close();
        },
      };
    if (isTold || !(isAlive || performance.now() > doubtUntil)) continue;
    isTold = true;
    onBusy(holder.replace(/, port \d+$/, ''));
  }
}

/** Returns a function that unlocks, or undefined if the lock is held. It replaces only the lock of `holder`. */
function take(
  path: string,
  file: string,
  own: string,
  { holder, isDead }: { holder: string; isDead: boolean },
) {
  // The library's lock is an empty folder, which couldn't name its holder.
  const files = {
    ...fs,
    mkdirSync() {
      const descriptor = fs.openSync(file, 'wx');
      try {
        fs.writeFileSync(descriptor, own);
      } catch (error) {
        fs.rmSync(file);
        throw error;
      } finally {
        fs.closeSync(descriptor);
      }
    },
    rmdirSync: () => [own, holder].includes(holderOf(file)) && fs.rmSync(file, { force: true }),
    statSync: () =>
      isDead && holderOf(file) === holder ? { mtime: new Date(0) } : fs.statSync(file),
  };
  const options = { lockfilePath: file, realpath: false, stale: STALE_MS, fs: files };
  try {
    let isLost = false;
    // Losing the lock must not end the process. `check` stops its writes.
    const unlock = lockfile.lockSync(file, { ...options, onCompromised: () => (isLost = true) });
    return () => isLost || unlock();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ELOCKED') throw writeError(path, error);
    return undefined;
  }
}

function holderOf(file: string): string {
  try {
    return fs.readFileSync(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    return '';
  }
}

/** Undefined if this computer can't tell. */
async function isAliveHere(holder: string): Promise<boolean | undefined> {
  const [, pid, host, port] = HOLDER.exec(holder) ?? [];
  if (host !== hostname() || port === '0') return undefined;
  if (!isRunning(Number(pid))) return false;
  const socket = await bind(Number(port));
  socket?.close();
  return socket === undefined;
}

/** Undefined if the port isn't available. */
async function bind(port: number): Promise<Socket | undefined> {
  const socket = createSocket('udp4').unref();
  try {
    await once(socket.bind(port, '127.0.0.1'), 'listening');
    return socket;
  } catch {
    return void socket.close();
  }
}
