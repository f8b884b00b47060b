/**
 * An agent's manager selection (swarmkit `remotes/remotes.go`): random, weighted by past success with each
 * manager. The agent on a manager always uses its own manager, which forwards requests to the leader
 * (`connectionbroker/broker.go`).
 */
import type { RandomStream } from '../../../lib/base/index.ts';
import type { Remote } from '../leader.ts';

/** The weight of one success or, negated, of one failure (`DefaultObservationWeight`). */
export const OBSERVATION_WEIGHT = 10;
const WEIGHT_MAX = 256;

export class Remotes {
  private readonly ownNodeId: string;
  private readonly random: RandomStream;
  private readonly weights = new Map<string, number>();

  constructor(ownNodeId: string, random: RandomStream) {
    this.ownNodeId = ownNodeId;
    this.random = random;
  }

  /** Picks one manager, or returns undefined if there is none. */
  select(remotes: readonly Remote[]): Remote | undefined {
    const local = remotes.find((remote) => remote.nodeId === this.ownNodeId);
    if (local) return local;
    // Scale the weights by 1000 and add 1, so that even a manager with weight 0 is tried occasionally.
    const shares = remotes.map((remote) => Math.max(0, this.weightOf(remote)) * 1_000 + 1);
    const total = shares.reduce((sum, share) => sum + share, 0);
    if (total === 0) return undefined;
    let point = this.random.below(total);
    for (const [index, share] of shares.entries()) {
      if (point < share) return remotes[index];
      point -= share;
    }
    return remotes.at(-1);
  }

  observe(remote: Remote, weight: number): void {
    const smoothed = Math.ceil(weight / 2 + this.weightOf(remote) / 2);
    this.weights.set(key(remote), Math.max(-WEIGHT_MAX, Math.min(WEIGHT_MAX, smoothed)));
  }

  /** Removes all managers from the known set, except those in `remotes`. */
  keepOnly(remotes: readonly Remote[]): void {
    const kept = new Set(remotes.map(key));
    for (const known of Array.from(this.weights.keys()))
      if (!kept.has(known)) this.weights.delete(known);
  }

  private weightOf(remote: Remote): number {
    return this.weights.get(key(remote)) ?? OBSERVATION_WEIGHT / 2;
  }
}

function key(remote: Remote): string {
  return `${remote.nodeId}@${remote.address}`;
}
