/**
 * Failure detection: each second one member is pinged and, if it doesn't respond, probed indirectly through
 * others (memberlist `state.go`: `probe`, `probeNode`; `net.go`: `handleIndirectPing`). Also tracks this
 * node's local health score (`awareness.go`), which is part of Lifeguard, HashiCorp's extension of SWIM.
 */
import type { Runtime, TimerHandle, Wakeable } from '../../lib/base/index.ts';
import type { GossipConfig } from './config.ts';
import {
  ACK_BYTES,
  NO_NEWS,
  PING_BYTES,
  type GossipMessage,
  type GossipTransport,
} from './messages.ts';
import type { Member, Roster } from './roster.ts';

/** The interface that the prober needs from its memberlist. */
export interface ProbingNode {
  readonly name: string;
  readonly roster: Roster;
  readonly transport: Pick<GossipTransport, 'onStep'>;
  /** Sends a datagram and piggybacks as many queued updates as fit. */
  sendPacket(to: string, label: string, bytes: number, message: PacketMessage): void;
  /** Sends a message without piggybacking. */
  sendAlone(to: string, label: string, bytes: number, message: GossipMessage): void;
  onProbeFailed(node: string, incarnation: number): void;
}
export type PacketMessage = GossipMessage & { readonly news: readonly unknown[] };

export interface Probe {
  readonly seq: number;
  readonly node: string;
  readonly address: string;
  /** The address that the ack came from. */
  ackedBy: string | undefined;
  readonly incarnation: number;
  readonly startedAt: number;
  readonly endsAt: number;
  /** The members asked to probe indirectly after the direct probe failed. */
  helpers: readonly Member[];
  nacks: number;
  /** True if the TCP ping was answered. */
  connected: boolean;
  outcome: 'open' | 'answered' | 'failed';
  timer: TimerHandle;
}

const NO_HELPERS: readonly Member[] = Object.freeze([]);

/** An indirect probe made on behalf of another member. */
interface Errand {
  readonly asker: string;
  /** The sequence number chosen by the member that requested the probe. */
  readonly seq: number;
  readonly timer: TimerHandle;
}

export class Prober implements Wakeable {
  private readonly runtime: Runtime;
  private readonly config: GossipConfig;
  private readonly node: ProbingNode;
  /** The probe in progress. */
  current: Probe | undefined;
  /** The probe in progress, or else the most recent one. */
  latest: Probe | undefined;
  /** The most recent probe that was fired by hand or got no ack in time. */
  notable: Probe | undefined;
  /** The local health score; 0 is healthy. Each point extends a probe's deadline by one probe interval. */
  awareness = 0;
  /** The number of probes since the start. */
  probes = 0;
  failures = 0;
  private readonly errands = new Map<number, Errand>();
  private nextSeq = 1;
  /** True if the next probe came due while one was still running. */
  private late = false;
  private running = false;

  constructor(runtime: Runtime, config: GossipConfig, node: ProbingNode) {
    this.runtime = runtime;
    this.config = config;
    this.node = node;
  }

  start(): void {
    this.running = true;
    this.runtime.setRoutineTimer(this.config.probeIntervalUs, this, 'turn');
  }

  stop(): void {
    this.running = false;
  }

  adjustAwareness(delta: number): void {
    const score = Math.min(this.config.awarenessMax - 1, this.awareness + delta);
    this.awareness = Math.max(0, score);
  }

  wake(tag: string, data: unknown): void {
    if (!this.running) return;
    if (tag === 'turn') {
      this.runtime.setRoutineTimer(this.config.probeIntervalUs, this, 'turn');
      if (this.current) this.late = true;
      else this.begin();
    } else if (tag === 'nack') this.sendNack(data as number);
    else if (!this.current || this.current.seq !== data) return;
    else if (tag === 'timeout') this.askOthers(this.current);
    else this.giveUp(this.current);
  }

  /** Fires the pending timer now. With a `target`, abandons any probe in progress and probes that member. */
  fire(target?: Member): void {
    const { current } = this;
    this.runtime.cancelTimer(current?.timer);
    if (target || !current) {
      this.begin(target);
      this.notable = this.current;
      if (this.notable) this.node.transport.onStep?.({ kind: 'pings', peer: this.notable.address });
    } else if (current.helpers === NO_HELPERS) this.askOthers(current);
    else this.giveUp(current);
  }

  private begin(target?: Member): void {
    const { runtime, config } = this;
    const member = target ?? this.node.roster.nextToProbe(runtime.now, config.gossipToDeadUs);
    if (!member) return;
    const { name: node, address, incarnation } = member;
    const seq = this.nextSeq++;
    this.probes++;
    this.current = {
      seq,
      node,
      address,
      ackedBy: undefined,
      incarnation,
      startedAt: runtime.now,
      endsAt: runtime.now + config.probeIntervalUs * (this.awareness + 1),
      helpers: NO_HELPERS,
      nacks: 0,
      connected: false,
      outcome: 'open',
      timer: runtime.setTimer(config.probeTimeoutUs, this, 'timeout', seq),
    };
    this.latest = this.current;
    if (member.state === 'alive')
      return this.node.sendPacket(address, 'ping', PING_BYTES, {
        kind: 'ping',
        seq,
        node,
        news: NO_NEWS,
      });
    // Tell the member that it is suspected of having failed, so that it can refute that immediately.
    const accusation = { news: 'suspect', node, incarnation, from: this.node.name } as const;
    const ping: GossipMessage = { kind: 'ping', seq, node, news: [accusation] };
    this.node.sendAlone(address, 'ping', 2 * PING_BYTES, ping);
  }

  /** No direct response: three other members probe indirectly, and a TCP ping is tried. */
  private askOthers(probe: Probe): void {
    const { config, runtime } = this;
    const { seq, node, address } = probe;
    probe.timer = runtime.setTimer(probe.endsAt - runtime.now, this, 'end', seq);
    probe.helpers = this.node.roster.pick(
      config.indirectChecks,
      (member) => member.name !== node && member.state === 'alive',
    );
    this.notable = probe;
    const helpers = probe.helpers.map((helper) => helper.address);
    this.node.transport.onStep?.({ kind: 'asks-others', peer: address, helpers });
    for (const helper of probe.helpers) {
      const request: PacketMessage = { kind: 'indirect-ping', seq, node, address, news: NO_NEWS };
      this.node.sendPacket(helper.address, 'ping for', PING_BYTES, request);
    }
    if (config.tcpPings)
      this.node.sendAlone(address, 'ping (tcp)', PING_BYTES, { kind: 'stream-ping', seq, node });
  }

  private giveUp(probe: Probe): void {
    const { helpers, nacks, node, incarnation } = probe;
    probe.outcome = probe.connected ? 'answered' : 'failed';
    if (probe.connected) {
      this.adjustAwareness(-1);
      this.node.transport.onStep?.({ kind: 'acked-by-tcp', peer: probe.address });
    } else {
      this.failures++;
      this.node.onProbeFailed(node, incarnation);
      // Indirect probers that don't respond at all count against this node's health, not against the target.
      this.adjustAwareness(helpers.length > 0 ? Math.max(0, helpers.length - nacks) : 1);
    }
    this.finish();
  }

  private finish(): void {
    this.runtime.cancelTimer(this.current?.timer);
    this.current = undefined;
    if (!this.late) return;
    this.late = false;
    this.begin();
  }

  onAck(seq: number, from: string): void {
    if (this.current?.seq === seq) {
      const { address: peer } = this.current;
      if (this.current === this.notable)
        this.node.transport.onStep?.({ kind: from === peer ? 'acked' : 'acked-indirectly', peer });
      this.current.ackedBy = from;
      this.current.outcome = 'answered';
      this.adjustAwareness(-1);
      return this.finish();
    }
    const errand = this.errands.get(seq);
    if (!errand) return;
    this.errands.delete(seq);
    this.runtime.cancelTimer(errand.timer);
    const ack: PacketMessage = { kind: 'ack', seq: errand.seq, news: NO_NEWS };
    this.node.sendPacket(errand.asker, 'ack for', ACK_BYTES, ack);
  }

  onNack(seq: number): void {
    if (this.current?.seq === seq) this.current.nacks++;
  }

  /**
   * Records that the fallback TCP ping was answered. The probe keeps waiting for a UDP ack until its
   * deadline.
   */
  onConnection(seq: number): void {
    if (this.current?.seq === seq) this.current.connected = true;
  }

  probeFor(asker: string, request: GossipMessage & { kind: 'indirect-ping' }): void {
    const seq = this.nextSeq++;
    const { node, address } = request;
    const timer = this.runtime.setTimer(this.config.probeTimeoutUs, this, 'nack', seq);
    this.errands.set(seq, { asker, seq: request.seq, timer });
    this.node.sendPacket(address, 'ping', PING_BYTES, { kind: 'ping', seq, node, news: NO_NEWS });
  }

  private sendNack(seq: number): void {
    const errand = this.errands.get(seq);
    if (!errand) return;
    this.errands.delete(seq);
    const nack: PacketMessage = { kind: 'nack', seq: errand.seq, news: NO_NEWS };
    this.node.sendPacket(errand.asker, 'nack', ACK_BYTES, nack);
  }
}
