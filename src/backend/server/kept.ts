/**
 * The clusters that are powered off but kept, so that their users can resume them, and the order in which they
 * give way when disk space is short.
 */
import type { EarlierCluster, KeptCluster } from '../../host/index.ts';
import type { SessionRecord } from '../cluster/handover.ts';
import { diskBytesIn } from '../cluster/host-body.ts';
import type { Options } from '../options.ts';
import type { DiskUser } from './disk-watch.ts';

export type KeptRecord = SessionRecord & { readonly endedAt: number };

/** The space that a cluster's nodes use on this host's disk. */
export const bytesOf = ({ room }: SessionRecord): number =>
  room.machines.reduce((sum, { plan }) => sum + diskBytesIn(plan.folder), 0);

export function summaryOf({ member, number, usedAt, beganAt }: SessionRecord): EarlierCluster {
  return { id: member, number, usedAt: usedAt ?? beganAt };
}

interface Server {
  hasRoom(running: readonly DiskUser[]): boolean;
  /** Whether the cluster's user is in the queue. */
  isAwaited(member: string): boolean;
  discard(member: string, why: string): Promise<void>;
}

export class KeptClusters extends Map<string, KeptRecord> {
  private readonly terms: Pick<Options, 'keep' | 'protect'>;
  private readonly server: Server;
  /** The latest search for disk space. They take turns, so that none deletes more than it needs. */
  private clearing = Promise.resolve(true);

  constructor(terms: Pick<Options, 'keep' | 'protect'>, server: Server) {
    super();
    this.terms = terms;
    this.server = server;
  }

  expire(): void {
    for (const { member } of this.offFor(this.terms.keep))
      void this.server.discard(member, 'it was not resumed in time');
  }

  /** Deletes unprotected clusters until the running ones have room. Resolves to whether they have. */
  makeRoom(running: readonly DiskUser[]): Promise<boolean> {
    const clear = async () => {
      while (!this.server.hasRoom(running)) {
        const [oldest] = this.offFor(this.terms.protect);
        if (!oldest) return false;
        await this.server.discard(oldest.member, 'its disk space was needed');
      }
      return true;
    };
    return (this.clearing = this.clearing.then(clear, clear));
  }

  /** Whether the running clusters lack room, and no cluster may give way. */
  isStuck(running: readonly DiskUser[]): boolean {
    return !this.server.hasRoom(running) && this.offFor(this.terms.protect).length === 0;
  }

  rows(nameOf: (member: string) => string): KeptCluster[] {
    return this.oldestFirst().map((record) => ({
      ...summaryOf(record),
      name: nameOf(record.member),
      diskBytes: bytesOf(record),
    }));
  }

  private offFor(ms: number): KeptRecord[] {
    return this.oldestFirst().filter(
      ({ member, endedAt }) => Date.now() - endedAt >= ms && !this.server.isAwaited(member),
    );
  }

  private oldestFirst(): KeptRecord[] {
    return [...this.values()].sort((a, b) => a.endedAt - b.endedAt);
  }
}
