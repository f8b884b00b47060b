/**
 * Cleanup that returns all resources to the host, even if the backend dies unexpectedly. A separate watcher
 * process waits on a pipe that only the backend holds open. When the pipe closes, clusters keep running for
 * the next backend. If none starts in time, the watcher stops them and keeps their disks. Mounts, namespaces
 * and loop devices need no cleanup: they go away with the processes that use them, and those are found by
 * their cgroup.
 */
import { spawn } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { replaceFileSync } from '../../host/node/write-file.ts';
import { DETACHED } from './command.ts';
import { ControlGroups } from './control-groups.ts';
import { isAlive, markOf, type ProcessMark } from './handover.ts';

export interface Watcher {
  /** Tells the watcher process that the backend has already cleaned up, so the watcher has nothing to do. */
  release(): void;
  /** Makes the watcher wait `seconds` for another backend to take over, and clean up only if none does. */
  wait(seconds: number): void;
}

export interface Watch {
  readonly groups: ControlGroups;
  readonly state: string;
  /** The time that clusters wait for another backend if this backend dies. */
  readonly seconds: number;
}

/** The file that identifies a state folder's watcher process. */
const MARK = 'watcher.json';
/**
 * A file that decides who owns the running clusters: the first process to remove it, either the next backend
 * or the watcher that would stop them.
 */
const CLAIM = 'claim';
const TRIES = 600;
const TRY_MS = 100;

/**
 * Takes over the clusters of an earlier backend. If that backend's watcher process has already begun stopping
 * them, waits until it has finished.
 */
export async function takeOver(state: string): Promise<void> {
  rmSync(join(state, CLAIM), { force: true });
  const mark = markIn(state);
  for (let tries = 0; mark && isAlive(mark) && tries < TRIES; tries++) await setTimeout(TRY_MS);
}

function markIn(state: string): ProcessMark | undefined {
  try {
    return JSON.parse(readFileSync(join(state, MARK), 'utf8')) as ProcessMark;
  } catch {
    return undefined;
  }
}

/**
 * Starts the watcher, a process that outlives the backend and cleans up after it. The watcher has its own
 * cgroup, so a service manager that stops the backend doesn't count it among the backend's processes.
 */
export function watchOver({ groups, state, seconds }: Watch): Watcher {
  const script = fileURLToPath(new URL('reap.sh', import.meta.url));
  const own = new ControlGroups(`${groups.name}-watcher`);
  own.make('.');
  const foldersOf = ({ hierarchies, name }: ControlGroups) =>
    hierarchies.map(({ path }) => join(path, name));
  const waits = String(Math.ceil(seconds));
  const folders = [...foldersOf(own), '--', ...foldersOf(groups)];
  return startWatcher(state, (claim) => own.within('.', ['sh', script, claim, waits, ...folders]));
}

/**
 * Starts the watchdog process that cleans up after this backend. When the backend exits, the watchdog
 * receives "done", "wait SECONDS" or nothing on its stdin.
 */
export function startWatcher(state: string, commandOf: (claim: string) => string[]): Watcher {
  const claim = join(state, CLAIM);
  const command = commandOf(claim);
  replaceFileSync(claim, '');
  const watcher = spawn(command[0]!, command.slice(1), {
    stdio: ['pipe', 'ignore', 'ignore'],
    ...DETACHED,
  });
  watcher.unref();
  replaceFileSync(join(state, MARK), JSON.stringify(markOf(watcher.pid!)));
  watcher.stdin.on('error', () => undefined);
  return {
    release: () => void watcher.stdin.end('done\n'),
    wait: (after) => void watcher.stdin.end(`wait ${Math.ceil(after)}\n`),
  };
}

/**
 * Takes the lock that allows only one backend per state folder. The lock is an abstract Unix socket, which
 * the kernel releases when the process exits.
 */
export function holdLock(state: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const lock = createServer();
    lock.once('error', () =>
      reject(new Error(`Another Drydock server is using ${state}. Stop it first.`)),
    );
    lock.listen(`\0drydock${state}`, resolve);
    lock.unref();
  });
}
