/**
 * The nodes that the leader expects heartbeats from (swarmkit `manager/dispatcher/{nodes,period}.go`): their
 * session IDs, the end of their grace period, and how often they registered recently.
 */
import type { TimerPurpose } from '../../../api/index.ts';
import {
  MILLISECOND_US,
  SECOND_US,
  type TimerHandle,
  type Wakeable,
} from '../../../lib/base/index.ts';
import type { ManagerContext } from '../leader.ts';
import { rpcError, type RpcError } from '../store/index.ts';

const DEFAULT_PERIOD_US = 5 * SECOND_US;
/** The maximum random jitter in the heartbeat period that the dispatcher tells an agent to use. */
const EPSILON_US = 500 * MILLISECOND_US;
/** The number of periods without a heartbeat after which a node is down. */
const GRACE_MULTIPLIER = 3;
const RATE_LIMIT_PERIOD_US = 8 * SECOND_US;
const RATE_LIMIT_COUNT = 3;

interface RegisteredNode {
  sessionId: string;
  attempts: number;
  registeredAt: number;
  grace: TimerHandle;
}

/**
 * Notified when a node's grace period expires. `unknown` means that the node never registered with this
 * leader.
 */
export interface ExpiryListener {
  nodeExpired(nodeId: string, unknown: boolean): void;
}

export class NodeRegistry implements Wakeable {
  private readonly context: ManagerContext;
  private readonly listener: ExpiryListener;
  private readonly nodes = new Map<string, RegisteredNode>();
  private periodUs = DEFAULT_PERIOD_US;

  constructor(context: ManagerContext, listener: ExpiryListener) {
    this.context = context;
    this.listener = listener;
  }

  setPeriod(periodUs: number): void {
    if (periodUs > 0) this.periodUs = periodUs;
  }

  /** Adds a node known from the previous leader. It gets twice the normal grace period to register. */
  addUnknown(nodeId: string): void {
    const grace = this.startGrace(nodeId, this.choosePeriod() * GRACE_MULTIPLIER * 2, 'unknown');
    this.nodes.set(nodeId, { sessionId: '', attempts: 0, registeredAt: -Infinity, grace });
  }

  checkRateLimit(nodeId: string): RpcError | undefined {
    const node = this.nodes.get(nodeId);
    if (!node) return undefined;
    const { now } = this.context.runtime;
    if (now - node.registeredAt > RATE_LIMIT_PERIOD_US) node.attempts = 0;
    node.attempts++;
    if (node.attempts > RATE_LIMIT_COUNT)
      return rpcError('Unavailable', `node ${nodeId} exceeded rate limit count of registrations`);
    node.registeredAt = now;
    return undefined;
  }

  /**
   * Keeps a node's previous heartbeat deadline from expiring while its new registration is being written to
   * the store.
   */
  hold(nodeId: string): void {
    this.context.runtime.cancelTimer(this.nodes.get(nodeId)?.grace);
  }

  /** Registers a node and returns its new session ID. */
  add(nodeId: string): string {
    const old = this.nodes.get(nodeId);
    if (old) this.context.runtime.cancelTimer(old.grace);
    const sessionId = this.context.newId();
    this.nodes.set(nodeId, {
      sessionId,
      attempts: old?.attempts ?? 0,
      registeredAt: old && old.registeredAt >= 0 ? old.registeredAt : this.context.runtime.now,
      grace: this.startGrace(nodeId, this.choosePeriod() * GRACE_MULTIPLIER, 'known'),
    });
    return sessionId;
  }

  /** Checks that the session is the node's current one. */
  check(nodeId: string, sessionId: string): RpcError | undefined {
    const node = this.nodes.get(nodeId);
    if (!node) return rpcError('NotFound', 'node not registered');
    if (sessionId === '' || node.sessionId !== sessionId)
      return rpcError('InvalidArgument', 'session invalid');
    return undefined;
  }

  /** Records a heartbeat and returns the period until the next one. */
  beat(nodeId: string): number {
    const node = this.nodes.get(nodeId)!;
    const period = this.choosePeriod();
    this.context.runtime.cancelTimer(node.grace);
    node.grace = this.startGrace(nodeId, period * GRACE_MULTIPLIER, 'known');
    return period;
  }

  delete(nodeId: string): void {
    const node = this.nodes.get(nodeId);
    if (node) this.context.runtime.cancelTimer(node.grace);
    this.nodes.delete(nodeId);
  }

  clear(): void {
    for (const node of this.nodes.values()) this.context.runtime.cancelTimer(node.grace);
    this.nodes.clear();
  }

  wake(tag: string, data: unknown): void {
    this.listener.nodeExpired(data as string, tag === 'unknown');
  }

  describeTimer(_tag: string, data: unknown): TimerPurpose {
    return { kind: 'heartbeat', about: data as string };
  }

  private choosePeriod(): number {
    const random = this.context.runtime.random('heartbeat-period');
    return this.periodUs - EPSILON_US + random.below(2 * EPSILON_US);
  }

  private startGrace(nodeId: string, delayUs: number, tag: 'known' | 'unknown'): TimerHandle {
    return this.context.runtime.setRoutineTimer(delayUs, this, tag, nodeId);
  }
}
