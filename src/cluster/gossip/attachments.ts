/** One node's knowledge of which nodes are on which networks (networkdb's `networks` and `networkNodes`). */
import { SharedMap, type Mask, type RandomStream } from '../../lib/base/index.ts';
import type { Baseline } from './baseline.ts';
import type { NetworkAttachmentRecord } from './messages.ts';
import { isGone, type Member, type Roster } from './roster.ts';

/**
 * In a large swarm, if a network has more nodes than this, a node picks a few random peers instead of listing
 * all.
 */
const LISTED_MAX = 32;

export class Attachments {
  private readonly roster: Roster;
  private readonly random: RandomStream;
  readonly byNode = new SharedMap<readonly NetworkAttachmentRecord[]>();
  /** The number of nodes on each network. */
  private readonly counts = new Map<string, number>();
  private baselineNetwork: string | undefined;

  constructor(roster: Roster, random: RandomStream) {
    this.roster = roster;
    this.random = random;
  }

  get(node: string, networkId: string): NetworkAttachmentRecord | undefined {
    return this.byNode.get(node)?.find((record) => record.networkId === networkId);
  }

  isIn(node: string, networkId: string): boolean {
    return this.get(node, networkId)?.leaving === false;
  }

  set({ node, networkId, time, leaving }: NetworkAttachmentRecord): void {
    this.count(networkId, Number(!leaving) - Number(this.isIn(node, networkId)));
    const records = [...(this.byNode.get(node) ?? [])];
    const at = records.findIndex((record) => record.networkId === networkId);
    records[at < 0 ? records.length : at] = { node, networkId, time, leaving };
    this.byNode.set(node, records);
  }

  forget(node: string): void {
    for (const { networkId, leaving } of this.byNode.get(node) ?? [])
      if (!leaving) this.count(networkId, -1);
    this.byNode.delete(node);
  }

  /**
   * Adds the network attachments that all nodes of a large swarm start with, other than those in `except`.
   */
  adopt({ attachments, networkId }: Baseline, except?: Mask): void {
    const before = this.byNode.size;
    this.byNode.adopt(attachments, except);
    this.count(networkId, this.byNode.size - before);
    this.baselineNetwork = networkId;
  }

  /** The live nodes on the network, excluding this one. */
  peers(networkId: string): Member[] {
    const { byName } = this.roster;
    const candidates =
      (this.baselineNetwork ?? networkId) === networkId
        ? byName.values()
        : [...this.byNode.own.keys()].flatMap((name) => byName.get(name) ?? []);
    return candidates.filter((member) => this.isPeer(member, networkId));
  }

  peerCount(networkId: string): number {
    if (this.isCrowded(networkId)) return this.counts.get(networkId)! - 1;
    return this.peers(networkId).length;
  }

  /** Up to `count` random peers on the network. */
  pick(networkId: string, count: number): Member[] {
    if (this.isCrowded(networkId))
      return this.roster.pick(count, (member) => this.isPeer(member, networkId));
    return this.random.shuffle(this.peers(networkId)).slice(0, count);
  }

  /** All peers on the network, or `count` random ones if there are too many to list. */
  sample(networkId: string, count: number): Member[] {
    return this.isCrowded(networkId) ? this.pick(networkId, count) : this.peers(networkId);
  }

  private isCrowded(networkId: string): boolean {
    return this.baselineNetwork !== undefined && (this.counts.get(networkId) ?? 0) > LISTED_MAX;
  }

  private isPeer(member: Member, networkId: string): boolean {
    return member.name !== this.roster.own && !isGone(member) && this.isIn(member.name, networkId);
  }

  private count(networkId: string, change: number): void {
    const count = (this.counts.get(networkId) ?? 0) + change;
    if (count > 0) this.counts.set(networkId, count);
    else this.counts.delete(networkId);
  }
}
