/**
 * Host setup before the first session: removes everything that an earlier backend process left behind except
 * its clusters, and prepares the template disk for new nodes.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceSnapshot } from '../../host/node/snapshots.ts';
import { ControlGroups } from './control-groups.ts';
import { foldersIn, isRunning, readRecords, type SessionRecord } from './handover.ts';
import { hasNetem } from './links.ts';
import type { Ground } from './host-body.ts';
import { holdLock, takeOver, watchOver } from './reaper.ts';
import { findSeed } from './seed.ts';

export interface GroundPlan {
  /** The folder that holds all of the backend's state on the host's disk. */
  readonly state: string;
  readonly diskBytes: number;
  /** Folder with image archives; '' for none. */
  readonly archives: string;
  readonly snapshots?: readonly SourceSnapshot[];
  /** The time that clusters keep running, waiting for the next backend, if this backend dies. */
  readonly resumeSeconds: number;
  /** If true, the backend only deletes its clusters, and needs no current template disk. */
  readonly onlyDeletes?: boolean;
}

export interface Prepared extends Ground {
  /** The folder with the template disk that nodes start from (seed.ts). */
  readonly seed: string;
  /** Clusters from an earlier backend; some may still be running. */
  readonly left: readonly SessionRecord[];
  /** Leaves running clusters to the next backend. They are stopped if none starts in time. */
  leave(seconds: number): void;
  /** Stops everything that is running, but keeps the template disk (seed.ts) and the clusters' disks. */
  release(): Promise<void>;
}

/** The name of the cgroup for all processes of the backend that uses this state folder. */
export function groupOf(state: string): string {
  return `drydock${state.replaceAll('/', '-')}`;
}

export async function prepareGround(
  { state, diskBytes, archives, snapshots = [], resumeSeconds, onlyDeletes }: GroundPlan,
  log: (text: string) => void,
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
  const plan = { folder: join(state, 'seed'), diskBytes, archives, snapshots, inUse };
  const seed = await findSeed({ ...plan, acceptsStale: onlyDeletes }, ground, log);
  const release = async () => {
    await groups.remove('.');
    watcher.release();
  };
  return { ...ground, seed, left, leave: (seconds) => watcher.wait(seconds), release };
}

/**
 * Stops the processes of all clusters except those in `left`, and deletes any cluster data that can't be
 * resumed.
 */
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
