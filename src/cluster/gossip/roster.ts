/**
 * The members that one node knows, with its probe order and random selection (memberlist `state.go`: `probe`,
 * `resetNodes`; `util.go`: `kRandomNodes`).
 */
import { SharedMap, type Mask, type RandomStream, type SharedBase } from '../../lib/base/index.ts';
import type { MemberRecord, MemberState } from './messages.ts';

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

/** Maximum number of members whose records are cached. */
const CACHED_MAX = 20_000;
const latestRecords = new Map<string, Partial<Record<MemberState, MemberRecord>>>();

/** Returns an immutable record with these values, which all nodes on the thread share. */
export function sharedRecord(wanted: MemberRecord): MemberRecord {
  if (latestRecords.size > CACHED_MAX) latestRecords.clear();
  let byState = latestRecords.get(wanted.name);
  if (!byState) latestRecords.set(wanted.name, (byState = {}));
  const known = byState[wanted.state];
  if (known?.incarnation === wanted.incarnation && known.address === wanted.address) return known;
  return (byState[wanted.state] = Object.freeze(wanted));
}

export class Roster {
  private readonly random: RandomStream;
  readonly own: string;
  readonly byName = new SharedMap<Member>();
  /** Member names in probe order, excluding the initial members that all nodes of a large swarm share. */
  private list: string[] = [];
  /**
   * The probe order of a large swarm, stored as a start index and a stride because a shuffled list on every
   * node would take too much memory. The stride is odd and `positions` is a power of two, so each index is
   * visited once.
   */
  private round = { positions: 0, first: 0, stride: 1 };
  private nextProbe = 0;
  /** The cached result of `records`, cleared on any change. */
  private told: readonly MemberRecord[] | undefined;
  private anySuspect = false;

  constructor(random: RandomStream, own: string) {
    this.random = random;
    this.own = own;
  }

  /** Adds the members that all nodes of a large swarm start with, other than those in `except`. */
  adopt(members: SharedBase<Member>, except?: Mask): void {
    this.byName.adopt(members, except);
    this.list = this.list.filter((name) => !members.positions.has(name));
  }

  /**
   * The member records to send in a push/pull sync, in order of discovery. All nodes of a large swarm start
   * with the same member list, so records that haven't changed since then are omitted.
   */
  records(): readonly MemberRecord[] {
    if (!this.told) {
      const records: MemberRecord[] = [];
      for (const { record } of this.byName.own.values()) records.push(record);
      this.anySuspect = records.some(({ state }) => state === 'suspect');
      this.told = Object.freeze(records);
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
      // Our member list and the peer's can be offset by one record, because each node omits itself from its list.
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
    this.replace(member);
    const { name } = member;
    if (this.byName.base?.positions.has(name)) return;
    const { list } = this;
    const at = this.random.below(list.length + 1);
    list.push(name);
    [list[at], list[list.length - 1]] = [name, list[at]!];
  }

  /** Replaces a member's state, keeping its position in the probe order. */
  replace(member: Member): void {
    this.byName.set(member.name, member);
    this.told = undefined;
  }

  /** Picks the next member to probe; undefined if there are no others. */
  nextToProbe(now: number, gossipToDeadUs: number): Member | undefined {
    const isLarge = this.byName.base !== undefined;
    const length = () => (isLarge ? this.round.positions : this.list.length);
    if (length() < this.positions) this.reshuffle(now - gossipToDeadUs);
    for (let checked = 0; checked < length(); checked++) {
      if (this.nextProbe >= length()) {
        this.reshuffle(now - gossipToDeadUs);
        continue;
      }
      const { first, stride } = this.round;
      const member = this.at((first + stride * this.nextProbe++) % length());
      if (member && member.name !== this.own && !isGone(member)) return member;
    }
    return undefined;
  }

  /**
   * The number of member indexes. A large swarm's shared initial members come first, followed by all others.
   */
  private get positions(): number {
    return (this.byName.base?.keys.length ?? 0) + this.list.length;
  }

  private at(position: number): Member | undefined {
    const shared = this.byName.base?.keys.length ?? 0;
    if (position < shared) return this.byName.at(position);
    const name = this.list[position - shared];
    return name === undefined ? undefined : this.byName.get(name);
  }

  /** Drops members that died before the time `before`, and starts a round of probes in a new order. */
  private reshuffle(before: number): void {
    for (const member of this.byName.own.values()) {
      if (!isGone(member) || member.changedAt >= before || member.name === this.own) continue;
      this.byName.delete(member.name);
      this.told = undefined;
    }
    const { random } = this;
    this.list = random.shuffle(this.list.filter((name) => this.byName.has(name)));
    this.nextProbe = 0;
    if (!this.byName.base) return;
    let positions = 2;
    while (positions < this.positions) positions *= 2;
    this.round = { positions, first: random.below(positions), stride: random.below(positions) | 1 };
  }

  /**
   * Picks up to `count` other members at random. As in memberlist, the number of draws is limited, so in a
   * small cluster it may return fewer even though enough members qualify.
   */
  pick(count: number, wanted: (member: Member) => boolean): Member[] {
    const found: Member[] = [];
    const { positions } = this;
    for (let tries = 3 * positions; tries > 0 && found.length < count; tries--) {
      const member = this.at(this.random.below(positions));
      if (!member || member.name === this.own || !wanted(member) || found.includes(member))
        continue;
      found.push(member);
    }
    return found;
  }
}
