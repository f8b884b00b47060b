/**
 * A standalone gossip simulation: many memberlist instances on a simplified LAN, without simulated hosts or
 * Docker engines. Used by diagrams, tests and the web UI's experiments. Each member runs the full
 * implementation (`memberlist.ts`).
 */
import { RandomStream, Runtime, type Wakeable } from '../../lib/base/index.ts';
import { LAN_CONFIG, type GossipConfig } from './config.ts';
import { Memberlist, type MemberDelegate } from './memberlist.ts';
import type { ClusterState, GossipMessage, GossipTransport } from './messages.ts';
import { memberOf, type Member } from './roster.ts';

export interface CrowdOptions {
  readonly members: number;
  readonly seed: number;
  readonly config?: GossipConfig;
  /** The fraction of datagrams that are lost. */
  readonly loss?: number;
  readonly delayUs?: number;
  /** If true, members know each other from the start. Otherwise they have to be joined. */
  readonly acquainted?: boolean;
  /** The number of separate swarms that don't know about each other. Members are assigned round-robin. */
  readonly swarms?: number;
}

/** An event in which one member notices that another has joined, left or failed. */
export interface CrowdEvent {
  readonly at: number;
  readonly by: string;
  readonly what: 'join' | 'leave' | 'failed';
  readonly about: string;
}

interface Parcel {
  readonly from: number;
  readonly to: number;
  readonly message: GossipMessage;
}

export class CrowdMember implements GossipTransport, MemberDelegate {
  private readonly crowd: Crowd;
  readonly index: number;
  readonly list: Memberlist;
  alive = true;
  /** While true, the member's incoming and outgoing messages are held back, but its timers keep running. */
  held = false;
  readonly waiting: Parcel[] = [];

  constructor(crowd: Crowd, index: number, runtime: Runtime, config: GossipConfig) {
    this.crowd = crowd;
    this.index = index;
    const name = `m${index}`;
    const address = String(index);
    this.list = new Memberlist({ runtime, transport: this, name, address, config }, this);
  }

  send(to: string, label: string, _bytes: number, message: GossipMessage): void {
    this.crowd.post({ from: this.index, to: Number(to), message }, label);
  }
  onMemberJoin(member: Member): void {
    this.crowd.note(this.list.name, 'join', member.name);
  }
  onMemberLeave(member: Member, left: boolean): void {
    this.crowd.note(this.list.name, left ? 'leave' : 'failed', member.name);
  }
  onNews(): void {}
  localState(): Pick<ClusterState, 'attachments' | 'time'> {
    return { attachments: [], time: 0 };
  }
  mergeState(): void {}
  onBulkSync(): void {}
}

export class Crowd implements Wakeable {
  private readonly options: CrowdOptions;
  readonly members: CrowdMember[] = [];
  readonly events: CrowdEvent[] = [];
  /** Message counts by label. `sent` includes lost messages, and `arrived` counts only delivered ones. */
  readonly sent = new Map<string, number>();
  readonly arrived = new Map<string, number>();
  private readonly runtime: Runtime;
  private readonly lossRandom: RandomStream;

  constructor(options: CrowdOptions) {
    this.options = options;
    const { members: count, seed, config = LAN_CONFIG, acquainted = true } = options;
    const { swarms = 1 } = options;
    this.runtime = new Runtime(seed, 'crowd');
    this.lossRandom = new RandomStream(seed, 'crowd/loss');
    const known: Member[] = [];
    for (let i = 0; i < count; i++) {
      this.members.push(new CrowdMember(this, i, this.runtime, config));
      const record = { name: `m${i}`, address: String(i), incarnation: 1, state: 'alive' } as const;
      known.push(memberOf(record, 0));
    }
    const dealt = Array.from({ length: swarms }, (_, swarm) =>
      known.filter((_member, i) => i % swarms === swarm),
    );
    for (const { list, index } of this.members) list.start(acquainted ? dealt[index % swarms] : []);
  }

  get now(): number {
    return this.runtime.now;
  }

  note(by: string, what: CrowdEvent['what'], about: string): void {
    this.events.push({ at: this.now, by, what, about });
  }

  post(parcel: Parcel, label: string): void {
    count(this.sent, label);
    const sender = this.members[parcel.from]!;
    if (sender.held) return void sender.waiting.push(parcel);
    const { loss = 0, delayUs = 200 } = this.options;
    if (loss > 0 && this.lossRandom.uint32() / 4294967296 < loss) return;
    this.runtime.setTimer(delayUs, this, label, parcel);
  }

  wake(label: string, data: unknown): void {
    const parcel = data as Parcel;
    const { from, to, message } = parcel;
    const receiver = this.members[to];
    if (!receiver?.alive) return;
    if (receiver.held) return void receiver.waiting.push(parcel);
    count(this.arrived, label);
    receiver.list.receive(String(from), message);
  }

  run(us: number): void {
    const end = this.now + us;
    for (let at = this.runtime.nextAt(); at <= end; at = this.runtime.nextAt()) {
      this.runtime.now = at;
      this.runtime.fireOne();
    }
    this.runtime.now = end;
  }

  kill(index: number): void {
    const member = this.members[index]!;
    member.alive = false;
    member.list.stop();
  }

  /**
   * Simulates a node that is too busy to read or write its sockets. Its messages are queued until `release`
   * is called.
   */
  hold(index: number): void {
    this.members[index]!.held = true;
  }

  release(index: number): void {
    const member = this.members[index]!;
    member.held = false;
    for (const parcel of member.waiting.splice(0)) {
      if (parcel.from === index) this.runtime.setTimer(200, this, 'late', parcel);
      else member.list.receive(String(parcel.from), parcel.message);
    }
  }

  /**
   * Makes the member at `index` start gossiping an update, by having it refute a suspicion about itself.
   * Returns its new incarnation number.
   */
  startRumor(index: number): number {
    const { list } = this.members[index]!;
    const { name } = list;
    const { incarnation } = list.members.get(name)!;
    const accusation = { news: 'suspect', node: name, incarnation, from: 'nobody' } as const;
    list.receive(String(index), { kind: 'news', news: [accusation] });
    return incarnation + 1;
  }

  /** The number of members that know of at least this incarnation number for the member at `index`. */
  countInformed(index: number, incarnation: number): number {
    const name = `m${index}`;
    let informed = 0;
    for (const { alive, list } of this.members)
      if (alive && list.members.get(name)!.incarnation >= incarnation) informed++;
    return informed;
  }
}

function count(counts: Map<string, number>, label: string): void {
  counts.set(label, (counts.get(label) ?? 0) + 1);
}
