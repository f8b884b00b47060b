/**
 * The delay of what containers send, like `tc qdisc add dev eth0 root netem delay` in each of them. Differences
 * from Linux: `tc` doesn't show it, jitter never reorders, and the resets of closed ports aren't delayed.
 */
import { isPartOf, type WorkloadDelay, type WorkloadNames } from '../../../api/index.ts';
import type { Runtime, Wakeable } from '../../../lib/base/index.ts';
import type { CallLog } from './call-log.ts';
import type { NetNamespace } from './namespace.ts';
import type { PendingConnect } from './pending-connect.ts';
import type { Segment } from './segment.ts';
import type { Track } from './track.ts';

/** A connection's first packet, or a later segment. */
export type Outgoing =
  | { readonly pending: PendingConnect; readonly flow: string }
  | { readonly track: Track; readonly toServer: boolean; readonly segment: Segment };

export interface NetemHost {
  namesOf(container: string): WorkloadNames | undefined;
}

interface Sender {
  emit(outgoing: Outgoing): void;
}

export class Netem implements Wakeable {
  private readonly runtime: Runtime;
  private readonly host: NetemHost;
  private readonly sender: Sender;
  private readonly log: CallLog;
  private rules: readonly WorkloadDelay[] = [];
  /** What each namespace has sent, oldest first. */
  private readonly queues = new Map<NetNamespace, { at: number; outgoing: Outgoing }[]>();

  constructor(runtime: Runtime, host: NetemHost, sender: Sender, log: CallLog) {
    this.runtime = runtime;
    this.host = host;
    this.sender = sender;
    this.log = log;
  }

  get isActive(): boolean {
    return this.rules.length > 0;
  }

  /** Replaces the rules. What waits for a delay that has ended or shrunk leaves at once. */
  configure(rules: readonly WorkloadDelay[]): void {
    const before = new Map([...this.queues.keys()].map((ns) => [ns, this.ruleFor(ns)]));
    this.rules = rules;
    for (const [ns, old] of before)
      if ((this.ruleFor(ns)?.delayUs ?? 0) < (old?.delayUs ?? Infinity)) this.release(ns, Infinity);
  }

  /** The delay of one packet that leaves the namespace. */
  delayUs(ns: NetNamespace): number {
    const { delayUs = 0, jitterUs = 0 } = this.ruleFor(ns) ?? {};
    return jitterUs > 0 ? delayUs + this.runtime.random('netem').below(jitterUs + 1) : delayUs;
  }

  /** Queues what a delayed namespace sends. Returns false if it can leave now. */
  holds(ns: NetNamespace, outgoing: Outgoing): boolean {
    const delayUs = this.delayUs(ns);
    const queue = this.queues.get(ns) ?? [];
    if (delayUs === 0 && queue.length === 0) return false;
    const at = Math.max(this.runtime.now + delayUs, queue.at(-1)?.at ?? 0);
    queue.push({ at, outgoing });
    this.queues.set(ns, queue);
    this.runtime.setTimer(at - this.runtime.now, this, 'due', ns);
    this.record(ns.container!, outgoing, at);
    return true;
  }

  private record(container: string, outgoing: Outgoing, endedAt: number): void {
    const hold = { by: 'delay', container, startedAt: this.runtime.now, endedAt } as const;
    if ('flow' in outgoing) return this.log.addHold({ ...hold, flow: outgoing.flow }, 'out');
    const { track, toServer, segment } = outgoing;
    this.log.addHold({ ...hold, flow: track.flow }, toServer ? 'out' : 'back', segment);
  }

  wake(_tag: string, ns: unknown): void {
    this.release(ns as NetNamespace, this.runtime.now);
  }

  private release(ns: NetNamespace, until: number): void {
    const queue = this.queues.get(ns) ?? [];
    while (queue[0] && queue[0].at <= until) this.sender.emit(queue.shift()!.outgoing);
    if (queue.length === 0) this.queues.delete(ns);
  }

  private ruleFor({ container }: NetNamespace): WorkloadDelay | undefined {
    const names = container && this.isActive && this.host.namesOf(container);
    if (!names) return undefined;
    return this.rules.findLast(({ workload }) => isPartOf(workload, this.runtime.name, names));
  }
}

/** The namespace that a segment leaves on this node; undefined if it is only forwarded, or stays on loopback. */
export function senderOf({ client, server, packet }: Track, toServer: boolean) {
  const isLocal = [client, server].every(({ kind }) => kind !== 'lan' && kind !== 'site');
  if (packet.visits?.length === 1 && isLocal) return undefined;
  const end = toServer ? client : server;
  return end.kind === 'socket' ? end.socket.namespace : undefined;
}
