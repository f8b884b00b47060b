/** What stands before the first session: nothing left of an earlier run but its clusters, and the disk of new ones. */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ControlGroups } from './control-groups';
import { foldersIn, isRunning, readRecords, type SessionRecord } from './handover';
import { hasNetem } from './links';
import type { Ground } from './host-body';
import { holdLock, takeOver, watchOver } from './reaper';
import { findSeed } from './seed';

export interface GroundPlan {
  /** Folder that holds all there is of it on the host's disk. */
  readonly state: string;
  readonly diskBytes: number;
  /** Folder with archives of images; '' for none. */
  readonly archives: string;
  /** How long clusters run on for the next backend when this one dies. */
  readonly resumeSeconds: number;
}

export interface Prepared extends Ground {
  /** The disk that nodes start from. */
  readonly seed: string;
  /** Clusters of an earlier backend; some still run. */
  readonly left: readonly SessionRecord[];
  /** Leaves what runs to the next backend; if none comes in time, it ends. */
  leave(seconds: number): void;
  /** Ends all that runs, and keeps the seed and what clusters have on their disks. */
  release(): Promise<void>;
}

/** The control group of all that belongs to a state folder. */
export function groupOf(state: string): string {
  return `drydock${state.replaceAll('/', '-')}`;
}

export async function prepareGround(
  { state, diskBytes, archives, resumeSeconds }: GroundPlan,
  tell: (text: string) => void,
): Promise<Prepared> {
  mkdirSync(state, { recursive: true, mode: 0o700 });
  await holdLock(state);
  const groups = new ControlGroups(groupOf(state));
  const folder = join(state, 'sessions');
  await takeOver(state);
  const left = readRecords(folder);
  await clearOthers(groups, folder, left);
  groups.weigh();
  const watcher = watchOver({ groups, state, seconds: resumeSeconds });
  const ground = { groups, netem: await hasNetem() };
  const inUse = left.map(({ room: cluster }) => cluster.plan.seed);
  const plan = { folder: join(state, 'seed'), diskBytes, archives, inUse };
  const seed = await findSeed(plan, ground, tell);
  const release = async () => {
    await groups.remove('.');
    watcher.release();
  };
  return { ...ground, seed, left, leave: (seconds) => watcher.wait(seconds), release };
}

/** Ends what runs of all but these, and deletes what cannot be gone on with. */
async function clearOthers(
  groups: ControlGroups,
  folder: string,
  left: readonly SessionRecord[],
): Promise<void> {
  const running = left.filter(isRunning).map(({ member }) => member);
  if (running.length === 0) await groups.remove('.');
  else {
    const others = groups.children().filter((name) => !running.includes(name));
    await Promise.all(others.map((name) => groups.remove(name)));
  }
  const known = new Set(left.map(({ member }) => member));
  for (const name of foldersIn(folder)) {
    if (!known.has(name)) rmSync(join(folder, name), { recursive: true, force: true });
  }
}
