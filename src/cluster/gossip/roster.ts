/**
 * The members that one node knows, with its probe order and random selection (memberlist `state.go`: `probe`,
 * `resetNodes`; `util.go`: `kRandomNodes`).
 */
import type { RandomStream } from '../../lib/base';
import type { MemberRecord } from './messages';

/**
 * A node's view of one member. It is immutable, so nodes with the same view can share one record. Otherwise,
 * a cluster of 1,000 nodes would need a million records, which wouldn't fit in the CPU cache.
 */
export interface Member extends MemberRecord {
  /** This member's state in the form that is sent in a push/pull exchange. */
  readonly record: MemberRecord;
  /** Time of the last state change. */
  readonly changedAt: number;
  /**
   * When this node learned of the member's state, and from which address ('' if it detected the state
   * itself).
   */
  readonly heardAt: number;
  readonly heardFrom: string;
  /** When the member was last suspected; undefined if it never was. */
  readonly suspectedAt: number | undefined;
}

/** A member's initial state, before any update about it. */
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
  /** The cached result of `records`, cleared on any change. */
  private told: readonly MemberRecord[] | undefined;
  private anySuspect = false;

  constructor(
    private readonly random: RandomStream,
    private readonly own: string,
  ) {}

  get size(): number {
    return this.list.length;
  }

  /** All members in the order in which they were discovered, for a push/pull exchange. */
  records(): readonly MemberRecord[] {
    if (!this.told) {
      this.told = Array.from(this.byName.values(), ({ record }) => record);
      this.anySuspect = this.told.some(({ state }) => state === 'suspect');
    }
    return this.told;
  }

  /**
   * Filters the member records received from another node. It keeps those that differ from this node's
   * records, and those that report a suspicion, since each such report counts as another confirmation.
   * Long-time peers hold the same records in nearly the same order, so walking both lists together avoids a
   * map lookup per member.
   */
  newsIn(records: readonly MemberRecord[]): MemberRecord[] {
    const own = this.records();
    const { anySuspect } = this;
    const news: MemberRecord[] = [];
    let at = 0;
    for (const record of records) {
      // Each node's list omits the node itself, so the two lists can be offset by one record.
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

  /** Inserts a member at a random position in the probe order, so that new members aren't always probed last. */
  add(member: Member): void {
    this.byName.set(member.name, member);
    this.told = undefined;
    const { list } = this;
    const at = this.random.below(list.length + 1);
    list.push(member);
    [list[at], list[list.length - 1]] = [member, list[at]!];
  }

  /** Replaces a member's state, keeping its position in the probe order. */
  replace(old: Member, member: Member): void {
    this.byName.set(member.name, member);
    this.told = undefined;
    this.list[this.list.indexOf(old)] = member;
  }

  /** The next member to probe; undefined if there are no others. */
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

  /** Drops members that died before the time `before`, and shuffles the rest. */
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

  /**
   * Picks up to `count` other members at random. As in memberlist, the number of draws is limited, so in a
   * small cluster it may return fewer even though enough members qualify.
   */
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
