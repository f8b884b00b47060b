/**
 * Membership and failure detection: SWIM with suspicion and Lifeguard, as in hashicorp/memberlist
 * (`state.go`). This module does no I/O: messages arrive through `receive` and leave through the transport,
 * and time advances through timers.
 *
 * Differences from memberlist: a TCP exchange is modeled as one message, there are no protocol versions or
 * node metadata, and the 200 ms gossip timer runs only while there are updates to send.
 */
import type { ReadonlySharedMap, Runtime, TimerHandle, Wakeable } from '../../lib/base/index.ts';
import { BroadcastQueue } from './broadcast-queue.ts';
import { LAN_CONFIG, type GossipConfig } from './config.ts';
import { PACKET_BYTES_MAX, pushPullIntervalUs } from './formulas.ts';
import {
  ACK_BYTES,
  NO_NEWS,
  newsBytes,
  type ClusterNews,
  type ClusterState,
  type EntryNews,
  type GossipMessage,
  type GossipTransport,
  type MemberNews,
  type MemberState,
  type News,
} from './messages.ts';
import { Prober, type PacketMessage, type ProbingNode } from './prober.ts';
import { Roster, isGone, memberOf, sharedRecord, type Member } from './roster.ts';
import { Settled } from './settled.ts';
import { Suspicions } from './suspicion.ts';

/** The callbacks from memberlist to networkdb, the layer above it (memberlist's "delegate"). */
export interface MemberDelegate {
  onMemberJoin(member: Member): void;
  /** `left` means that the member announced its own departure. */
  onMemberLeave(member: Member, left: boolean): void;
  /** Called for a gossip update that isn't about membership. */
  onNews(news: ClusterNews | EntryNews, from: string): void;
  /** Returns the state that the layer above memberlist (its delegate) adds to a push/pull state sync. */
  localState(): Pick<ClusterState, 'attachments' | 'attachmentMask' | 'time'>;
  mergeState(state: ClusterState): void;
  onBulkSync(from: string, message: GossipMessage & { kind: 'bulk-sync' }): void;
}

export interface MemberlistOptions {
  readonly runtime: Runtime;
  readonly transport: GossipTransport;
  readonly name: string;
  readonly address: string;
  readonly config?: GossipConfig;
}

type Accusation = MemberNews & { news: 'suspect' | 'dead' };
type Sign = MemberNews & { news: 'alive' };

const LISTS = { alive: 'lists-alive', suspect: 'lists-suspect', dead: 'lists-dead' } as const;

export class Memberlist implements Wakeable, ProbingNode {
  private readonly options: MemberlistOptions;
  private readonly delegate: MemberDelegate;
  readonly roster: Roster;
  readonly queue: BroadcastQueue<News>;
  readonly prober: Prober;
  readonly suspicions: Suspicions;
  readonly name: string;
  /** The number of peers to gossip to in each round. */
  fanout: number;
  private readonly settled: Settled;
  private readonly config: GossipConfig;
  private readonly runtime: Runtime;
  readonly transport: GossipTransport;
  private incarnation = 1;
  private gossipTimer: TimerHandle | undefined;
  private startedAt = 0;
  private running = false;
  private leaving = false;
  /** The sender of the update being processed; '' if this node detected the change itself. */
  private teller = '';

  constructor(options: MemberlistOptions, delegate: MemberDelegate) {
    this.options = options;
    this.delegate = delegate;
    const { runtime, transport, name, config = LAN_CONFIG } = options;
    this.name = name;
    this.config = config;
    this.fanout = config.gossipNodes;
    this.runtime = runtime;
    this.transport = transport;
    this.roster = new Roster(runtime.random('gossip'), name);
    this.settled = new Settled(this.roster);
    this.queue = new BroadcastQueue<News>(config.retransmitMult);
    this.prober = new Prober(runtime, config, this);
    this.suspicions = new Suspicions(runtime, config, this);
  }

  get members(): ReadonlySharedMap<Member> {
    return this.roster.byName;
  }

  /**
   * Starts gossiping. `known` lists members that the node knows from the start, as in a long-running cluster.
   */
  start(known: readonly Member[] = []): void {
    this.running = true;
    this.startedAt = this.runtime.now;
    const { name, address } = this.options;
    this.takeAlive({ news: 'alive', node: name, address, incarnation: this.incarnation });
    for (const member of known) if (member.name !== name) this.roster.add(member);
    this.prober.start();
    const { pushPullIntervalUs: interval } = this.config;
    this.schedulePushPull(this.runtime.random('gossip').below(interval));
  }

  stop(): void {
    this.running = false;
    this.prober.stop();
    this.queue.clear();
  }

  get isRunning(): boolean {
    return this.running;
  }

  /**
   * Exchanges full state (push/pull) with the node at `address`, whether or not that node is a known member.
   */
  contact(address: string): void {
    if (address !== this.options.address) this.pushPull(address, false);
  }

  /** Announces that this node is leaving. The update spreads by gossip. */
  leave(): void {
    this.leaving = true;
    const { name } = this.options;
    const { incarnation } = this;
    this.takeDead({ news: 'dead', node: name, incarnation, from: name });
  }

  /** Members that are neither dead nor left, excluding this one. */
  living(): Member[] {
    return this.members.values().filter((member) => member.name !== this.name && !isGone(member));
  }

  wake(tag: string): void {
    if (!this.running) return;
    if (tag === 'gossip') this.gossip();
    else this.pushPullOne();
  }

  // --- messages
  receive(from: string, message: GossipMessage): void {
    if (!this.running) return;
    this.teller = from;
    if ('news' in message) for (const news of message.news) this.takeNews(news, from);
    if (message.kind === 'push-pull') this.mergeState(message.state);
    this.teller = '';
    switch (message.kind) {
      case 'ping': {
        if (message.node !== this.name) return;
        const ack: PacketMessage = { kind: 'ack', seq: message.seq, news: NO_NEWS };
        return this.sendPacket(from, 'ack', ACK_BYTES, ack);
      }
      case 'indirect-ping':
        return this.prober.probeFor(from, message);
      case 'ack':
        return this.prober.onAck(message.seq, from);
      case 'stream-ack':
        return this.prober.onConnection(message.seq);
      case 'nack':
        return this.prober.onNack(message.seq);
      case 'stream-ping':
        if (message.node !== this.name) return;
        return this.sendAlone(from, 'ack (tcp)', ACK_BYTES, {
          kind: 'stream-ack',
          seq: message.seq,
        });
      case 'push-pull':
        if (!message.answer && !this.leaving) this.pushPull(from, true);
        return;
      case 'bulk-sync':
        return this.delegate.onBulkSync(from, message);
      case 'news':
        return;
    }
  }

  private takeNews(news: News, from: string): void {
    switch (news.news) {
      case 'alive':
        return this.takeAlive(news as Sign);
      case 'suspect':
        return this.takeSuspect(news as Accusation);
      case 'dead':
        return this.takeDead(news as Accusation);
      default:
        return this.delegate.onNews(news as ClusterNews | EntryNews, from);
    }
  }

  sendPacket(to: string, label: string, bytes: number, message: PacketMessage): void {
    const { queue, transport } = this;
    if (queue.size === 0) return transport.send(to, label, bytes, message);
    const extra = queue.take(this.members.size, PACKET_BYTES_MAX - bytes);
    transport.send(to, label, bytes + extra.bytes, {
      ...message,
      news: extra.messages,
    } as PacketMessage);
  }

  sendAlone(to: string, label: string, bytes: number, message: GossipMessage): void {
    this.transport.send(to, label, bytes, message);
  }

  // --- membership updates
  private addMember(name: string, address: string): Member {
    const member = memberOf({ name, address, incarnation: 0, state: 'dead' }, this.runtime.now);
    this.roster.add(member);
    return member;
  }

  private takeAlive(news: Sign): void {
    const { node, address, incarnation } = news;
    const isSelf = node === this.name;
    if (isSelf && this.leaving) return;
    let member = this.members.get(node);
    if (!member) member = this.addMember(node, address);
    else if (isSelf) {
      if (incarnation > this.incarnation) this.refute(incarnation);
      return;
    } else if (member.address !== address) {
      // Name conflict: the first member keeps the name, unless it has left.
      if (member.state !== 'left') return;
    } else if (incarnation <= member.incarnation) return;
    const before = member.state;
    this.suspicions.clear(node);
    member = this.believe(member, 'alive', incarnation, address);
    this.broadcast(node, news);
    if (!isSelf && (before === 'dead' || before === 'left')) this.delegate.onMemberJoin(member);
  }

  private takeSuspect(news: Accusation): void {
    const { node, incarnation, from } = news;
    if (this.settled.has(node, 'suspect')) return;
    const suspicion = this.suspicions.of(node);
    const member = this.members.get(node);
    if (!member || incarnation < member.incarnation) return;
    if (suspicion) {
      if (this.suspicions.confirm(suspicion, from)) this.broadcast(node, news);
      if (suspicion.missing === 0) this.settled.set(node, 'confirmed');
      return;
    }
    if (member.state !== 'alive') return;
    if (node === this.name) {
      this.runtime.log('warning', `memberlist: Refuting a suspect message (from: ${from})`);
      return this.refute(incarnation);
    }
    this.broadcast(node, news);
    this.believe(member, 'suspect', incarnation);
    this.suspicions.begin(node, from, this.members.size);
  }

  onProbeFailed(node: string, incarnation: number): void {
    this.runtime.log('info', `memberlist: Suspect ${node} has failed, no acks received`);
    this.takeSuspect({ news: 'suspect', node, incarnation, from: this.name });
  }

  onSuspicionEnd(node: string): void {
    const member = this.members.get(node);
    if (member?.state !== 'suspect') return;
    const { incarnation } = member;
    const peers = (this.suspicions.of(node)?.accusers.length ?? 1) - 1;
    this.runtime.log(
      'info',
      `memberlist: Marking ${node} as failed, suspect timeout reached (${peers} peer confirmations)`,
    );
    this.takeDead({ news: 'dead', node, incarnation, from: this.name });
  }

  private takeDead(news: Accusation): void {
    const { node, incarnation, from } = news;
    if (this.settled.has(node, 'dead')) return;
    const member = this.members.get(node);
    if (!member || incarnation < member.incarnation) return;
    if (isGone(member)) return;
    this.suspicions.clear(node);
    if (node === this.name && !this.leaving) return this.refute(incarnation);
    this.broadcast(node, news);
    const lost = this.believe(member, node === from ? 'left' : 'dead', incarnation);
    if (node !== this.name) this.delegate.onMemberLeave(lost, node === from);
  }

  /** Refutes a claim that this node is suspect or dead. */
  private refute(accused: number): void {
    this.incarnation = Math.max(this.incarnation, accused) + 1;
    this.prober.adjustAwareness(1);
    const { name, address } = this.options;
    const { incarnation } = this;
    this.teller = '';
    this.transport.onStep?.({ kind: 'refutes', peer: address });
    this.believe(this.members.get(name)!, 'alive', incarnation);
    this.broadcast(name, { news: 'alive', node: name, address, incarnation });
  }

  private believe(
    before: Member,
    state: MemberState,
    incarnation: number,
    address = before.address,
  ): Member {
    const { now } = this.runtime;
    const { name } = before;
    const member: Member = {
      name,
      address,
      incarnation,
      state,
      record: sharedRecord({ name, address, incarnation, state }),
      changedAt: before.state === state ? before.changedAt : now,
      heardAt: now,
      heardFrom: this.teller,
      suspectedAt: state === 'suspect' ? now : before.suspectedAt,
    };
    this.roster.replace(member);
    this.settled.set(name, isGone(member) ? 'gone' : 'open');
    if (state !== before.state && state !== 'left' && name !== this.name)
      this.transport.onStep?.({ kind: LISTS[state], peer: address });
    return member;
  }

  // --- gossip
  /** Queues an update to be gossiped to all members. */
  broadcast(subject: string, news: MemberNews | ClusterNews): void {
    this.queue.add(subject, news, newsBytes(news));
    if (this.members.size > 1) this.armGossip();
  }

  /** The time until this node's next gossip tick. */
  untilTick(): number {
    const { gossipIntervalUs } = this.config;
    return gossipIntervalUs - ((this.runtime.now - this.startedAt) % gossipIntervalUs);
  }

  private armGossip(): void {
    if (this.gossipTimer || !this.running) return;
    this.gossipTimer = this.runtime.setTimer(this.untilTick(), this, 'gossip');
  }

  private gossip(): void {
    this.gossipTimer = undefined;
    const deadSince = this.runtime.now - this.config.gossipToDeadUs;
    const listeners = this.roster.pick(
      this.fanout,
      ({ state, changedAt }) => state !== 'left' && (state !== 'dead' || changedAt >= deadSince),
    );
    for (const { address } of listeners) {
      const { messages, bytes } = this.queue.take(this.members.size, PACKET_BYTES_MAX);
      if (messages.length === 0) break;
      const message: GossipMessage = { kind: 'news', news: messages };
      this.sendAlone(address, labelOf(messages), 40 + bytes, message);
    }
    // A node with no peers stops gossiping, and keeps its queued updates for the next node that joins.
    if (this.queue.size > 0 && (listeners.length > 0 || this.living().length > 0)) this.armGossip();
  }

  // --- push/pull
  private schedulePushPull(waitUs: number): void {
    const interval = pushPullIntervalUs(this.members.size, this.config);
    this.runtime.setRoutineTimer(waitUs + interval, this, 'push-pull');
  }

  private pushPullOne(): void {
    this.schedulePushPull(0);
    const [member] = this.roster.pick(1, ({ state }) => state === 'alive');
    if (member) this.pushPull(member.address, false);
  }

  private pushPull(to: string, answer: boolean): void {
    const members = this.roster.records();
    const memberMask = this.roster.byName.mask();
    const state: ClusterState = { members, memberMask, ...this.delegate.localState() };
    // Each of a large swarm's initial members has one network attachment, to the ingress network.
    const attachments = state.attachments.length + this.members.size - members.length;
    const bytes = 200 + 70 * this.members.size + 60 * attachments;
    this.sendAlone(to, 'push/pull', bytes, { kind: 'push-pull', answer, state });
  }

  /**
   * Merges a peer's member list. A member that the peer reports as dead is only marked as suspect here, so it
   * can still refute the report.
   */
  private mergeState(state: ClusterState): void {
    const from = this.name;
    const records = this.roster.newsIn(state.members);
    if (state.memberMask) records.push(...this.roster.byName.keptBy(state.memberMask));
    for (const { name: node, address, incarnation, state: theirs } of records) {
      if (theirs === 'alive') this.takeAlive({ news: 'alive', node, address, incarnation });
      else if (theirs === 'left') this.takeDead({ news: 'dead', node, incarnation, from: node });
      else this.takeSuspect({ news: 'suspect', node, incarnation, from });
    }
    this.delegate.mergeState(state);
  }
}

function labelOf(news: readonly News[]): string {
  const first = news[0]!;
  const what =
    first.news === 'entry'
      ? `${first.table === 'endpoint_table' ? 'endpoint' : 'peer'}`
      : first.news;
  return news.length === 1 ? what : `${what} +${news.length - 1}`;
}
