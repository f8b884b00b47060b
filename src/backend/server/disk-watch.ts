/** The host's disk: whether it has room for the running clusters' quotas, and the warnings when disks fill up. */
import { english } from '../../lib/base/index.ts';
import { diskSpaceAt, inGigabytes, type DiskShare } from '../cluster/disk-share.ts';
import type { Cache } from '../online/cache.ts';
import type { Roster } from './roster.ts';
import { sentences, type Session } from './session.ts';

/**
 * The host's disk counts as nearly full when its free space drops below this fraction of the amount that
 * should stay free. Quotas keep new clusters from causing that.
 */
const SHORT_PART = 0.9;

export type DiskUser = Pick<Session, 'diskBytes'>;

export class DiskWatch {
  private readonly folder: string;
  readonly share: DiskShare;
  private readonly cache: Pick<Cache, 'bytes' | 'limitBytes'>;
  private isNearlyFull = false;

  constructor(
    folder: string,
    share: DiskShare,
    cache: Pick<Cache, 'bytes' | 'limitBytes'> = { bytes: 0, limitBytes: 0 },
  ) {
    this.folder = folder;
    this.share = share;
    this.cache = cache;
  }

  /** Whether the cache and these clusters can all grow to their limits. */
  hasRoom(running: readonly DiskUser[]): boolean {
    const { share, cache } = this;
    const owed = running.reduce(
      (sum, { diskBytes }) => sum + Math.max(0, share.bytes - diskBytes),
      cache.limitBytes - cache.bytes,
    );
    return diskSpaceAt(this.folder).freeBytes >= share.floorBytes + owed;
  }

  /** Warns users whose nodes have nearly full disks, and reports all such clusters to the teachers. */
  warn(sessions: readonly Session[], roster: Roster): void {
    const full = sessions.flatMap((held) => {
      const { fullDisks, number, member } = held;
      const name = roster.find(member)?.name;
      const warnings = fullDisks.map(
        ({ node, percent }) => english`Warning: the disk of ${node} is ${percent}% full.`,
      );
      held.hint('disk', sentences(warnings));
      return fullDisks.map(({ node, percent }) =>
        name
          ? english`In ${name}'s cluster, the disk of ${node} is ${percent}% full.`
          : english`In cluster ${number}, the disk of ${node} is ${percent}% full.`,
      );
    });
    const { freeBytes } = diskSpaceAt(this.folder);
    const isNearlyFull = freeBytes < this.share.floorBytes * SHORT_PART;
    const host = english`This server has only ${inGigabytes(freeBytes)} of disk space left. Free up some space.`;
    if (isNearlyFull !== this.isNearlyFull)
      console.log(isNearlyFull ? host : 'This server has enough disk space again.');
    this.isNearlyFull = isNearlyFull;
    const news = sentences([isNearlyFull ? host : '', ...full]);
    for (const held of sessions) held.hint('class', held.isTeachers ? news : '');
  }
}
