/**
 * The members that one node knows: in the order in which it probes them, and a few at random
 * (memberlist `state.go`: `probe`, `resetNodes`; `util.go`: `kRandomNodes`).
 */
import type { RandomStream } from '../../lib/base';
import type { MemberRecord } from './messages';

/**
 * What is believed of one member. Never changed but replaced: a thousand nodes that believe the same may
 * hold one record of it, where a million of their own would not fit into a processor's cache.
 */
export interface Member extends MemberRecord {
  /** The same as it is told to others in a full exchange. */
  readonly record: MemberRecord;
  /** When the state changed last. */
  readonly changedAt: number;
  /** When this was heard, and from which address; '' for what the node found out itself. */
  readonly heardAt: number;
  readonly heardFrom: string;
  /** When it was suspected last; undefined if it never was. */
  readonly suspectedAt: number | undefined;
}

/** A member as it is when nobody has told anything of it yet. */
export function memberOf(record: MemberRecord, now: number): Member {
  const { name, address, incarnation, state } = record;
  return {
    name,
    address,
    incarnation,
    state,
    record,
    changedAt: now,
    heardAt: now,
    heardFrom: '',
    suspectedAt: undefined,
  };
}

export function isGone({ state }: Member): boolean {
  return state === 'dead' || state === 'left';
}

export class Roster {
  readonly byName = new Map<string, Member>();
  private list: Member[] = [];
  private nextProbe = 0;
  /** What `records` gave last, until something changes. */
  private told: readonly MemberRecord[] | undefined;
  private anySuspect = false;

  constructor(
    private readonly random: RandomStream,
    private readonly own: string,
  ) {}

  get size(): number {
    return this.list.length;
  }

  /** All of them in the order in which they were met, for a full exchange. */
  records(): readonly MemberRecord[] {
    if (!this.told) {
      this.told = Array.from(this.byName.values(), ({ record }) => record);
      this.anySuspect = this.told.some(({ state }) => state === 'suspect');
    }
    return this.told;
  }

  /**
   * Those of another node's records that say something else than this one's, or speak of a suspicion, which
   * counts as one more accuser. Two that have long been together keep the same records in nearly the
   * same order, so a walk along both spares a thousand searches.
   */
  newsIn(records: readonly MemberRecord[]): MemberRecord[] {
    const own = this.records();
    const { anySuspect } = this;
    const news: MemberRecord[] = [];
    let at = 0;
    for (const record of records) {
      // Each lacks itself at the place where the other has it.
      if (own[at] !== record && own[at + 1] === record) at++;
      if (own[at] === record) {
        at++;
        if (anySuspect && record.state === 'suspect') news.push(record);
        continue;
      }
      const ours = this.byName.get(record.name);
      const same = ours?.state === record.state && ours.incarnation === record.incarnation;
      if (!same || record.state === 'suspect') news.push(record);
    }
    return news;
  }

  /** Somewhere in the order, so that a new one does not wait for everybody else. */
  add(member: Member): void {
    this.byName.set(member.name, member);
    this.told = undefined;
    const { list } = this;
    const at = this.random.below(list.length + 1);
    list.push(member);
    [list[at], list[list.length - 1]] = [member, list[at]!];
  }

  /** Believes something else of a member; its place in the order stays. */
  replace(old: Member, member: Member): void {
    this.byName.set(member.name, member);
    this.told = undefined;
    this.list[this.list.indexOf(old)] = member;
  }

  /** Whose turn it is; undefined when nobody else is there. */
  nextToProbe(now: number, gossipToDeadUs: number): Member | undefined {
    for (let checked = 0; checked < this.list.length; checked++) {
      if (this.nextProbe >= this.list.length) {
        this.reshuffle(now - gossipToDeadUs);
        this.nextProbe = 0;
        continue;
      }
      const member = this.list[this.nextProbe++]!;
      if (member.name !== this.own && !isGone(member)) return member;
    }
    return undefined;
  }

  /** Those dead since before then are forgotten, the others get a new order. */
  private reshuffle(before: number): void {
    const kept = this.list.filter((member) => {
      if (!isGone(member) || member.changedAt >= before) return true;
      if (member.name === this.own) return true;
      this.byName.delete(member.name);
      this.told = undefined;
      return false;
    });
    this.list = this.random.shuffle(kept);
  }

  /** Up to `count` others at random; in a small cluster it may miss some, as the real one does. */
  pick(count: number, wanted: (member: Member) => boolean): Member[] {
    const found: Member[] = [];
    const { list } = this;
    for (let tries = 3 * list.length; tries > 0 && found.length < count; tries--) {
      const member = this.random.pick(list);
      if (member.name === this.own || !wanted(member) || found.includes(member)) continue;
      found.push(member);
    }
    return found;
  }
}
