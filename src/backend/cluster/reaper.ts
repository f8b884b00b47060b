/**
 * Gives everything back to the host, even when the backend dies without a word: a watcher of its own waits at a
 * pipe that only the backend holds open. When it closes, clusters run on for the next backend; if none comes in
 * time, the watcher ends them, and what they had on their disks stays. Mounts, namespaces and loop devices need
 * no care: they end with the processes that live in them, and those are found by their control group.
 */
import { spawn } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { DETACHED } from './command';
import { ControlGroups } from './control-groups';
import { isAlive, markOf, type ProcessMark } from './handover';

export interface Watcher {
  /** All is cleared away: it need not do anything. */
  release(): void;
  /** Clears away only if no other backend takes over in that time. */
  wait(seconds: number): void;
}

export interface Watch {
  readonly groups: ControlGroups;
  readonly state: string;
  /** How long clusters wait for another backend when this one dies. */
  readonly seconds: number;
}

/** The watcher of a state folder, by its process. */
const MARK = 'watcher.json';
/** Whoever takes this file away, the next backend or the watcher, has the clusters. */
const CLAIM = 'claim';
const TRIES = 600;
const TRY_MS = 100;

/** Takes over from an earlier backend, or waits until its watcher has ended what that one left. */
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
 * Starts the watcher; it runs on its own when the backend is gone. Its control group is its own too: a service
 * manager that stops the backend takes it for none of its processes.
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

/** Starts a program that hears "done", "wait SECONDS" or nothing when this backend ends. */
export function startWatcher(state: string, commandOf: (claim: string) => string[]): Watcher {
  const claim = join(state, CLAIM);
  const command = commandOf(claim);
  writeFileSync(claim, '');
  const watcher = spawn(command[0]!, command.slice(1), {
    stdio: ['pipe', 'ignore', 'ignore'],
    ...DETACHED,
  });
  watcher.unref();
  writeFileSync(join(state, MARK), JSON.stringify(markOf(watcher.pid!)));
  watcher.stdin.on('error', () => undefined);
  return {
    release: () => void watcher.stdin.end('done\n'),
    wait: (after) => void watcher.stdin.end(`wait ${Math.ceil(after)}\n`),
  };
}

/** One backend for each state folder: the kernel keeps the name as long as the process lives. */
export function holdLock(state: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const lock = createServer();
    lock.once('error', () => reject(new Error(`another backend uses ${state}`)));
    lock.listen(`\0drydock${state}`, resolve);
    lock.unref();
  });
}
