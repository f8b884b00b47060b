/**
 * The types of the facts about time: requests under way, and the timers that decide what happens next. Times are
 * virtual microseconds since the run began. Scenes hold the same types.
 */
import type { FailureReason } from '../../api/index.ts';

/** Only the app map tells a name that doesn't resolve, or a missing route, from a timeout. */
export type CallFailureReason = FailureReason | 'unresolved' | 'unreachable';

/** The point that a request has reached. */
export interface RequestPlace {
  /** Equal for equal places. */
  readonly key: string;
  /** A dead node is a place too: requests that are sent or forwarded to it wait at its port. */
  readonly node: string;
  /** The task or container that has the request: the `id` of its facts, and its name, such as "web.2". */
  readonly id?: string;
  readonly name?: string;
  /** Set if the request is stuck on the cut link from this node to `node`. */
  readonly cutFrom?: string;
}

/** One attempt at a request. A retry has a life of its own. */
export interface RequestLife {
  readonly id: string;
  readonly sentAt: number;
  /** When its client gives up. Unknown for a user's own command. */
  readonly deadline?: number;
  /** The node whose port it was sent to, or else `from.node`. It crosses to `place.node` if that is another. */
  readonly entry: string;
  /** Set if it starts in the cluster, as a user's `curl` does. `name` is the task or container that sent it. */
  readonly from?: { readonly node: string; readonly name?: string; readonly isPublished: boolean };
  readonly place: RequestPlace;
  /** Absent while it is open. It was answered if it has ended without a `failure`. */
  readonly endedAt?: number;
  readonly failure?: CallFailureReason;
}

/** The requests that have been open at one place for longer than `WAITING_US`. */
export interface WaitingRequests {
  readonly place: RequestPlace;
  readonly count: number;
  /** The oldest of them, at most `HANDFUL`. */
  readonly oldest: readonly RequestLife[];
}

/** The requests that failed at one place for one reason, with no gap of `BADGE_US` between them. */
export interface FailureBadge {
  readonly id: string;
  readonly place: RequestPlace;
  readonly reason: CallFailureReason;
  readonly count: number;
  /** The time of the last failure. The badge is gone `BADGE_US` later. */
  readonly lastAt: number;
  /** The name of the `request` subject that Why? explains. */
  readonly why: string;
}

export interface InFlightFacts {
  /**
   * The requests that may be traveling, in the order of sending: those that were sent or ended in the last
   * `TRAVEL_US`. At high rates, the answered ones are a sample.
   */
  readonly lives: readonly RequestLife[];
  readonly waiting: readonly WaitingRequests[];
  readonly failures: readonly FailureBadge[];
}

/** `id` is that of the object's facts, or a node's name. */
export interface TimerTarget {
  readonly type: 'node' | 'task' | 'container' | 'service';
  readonly id: string;
  readonly name: string;
}

/**
 * On a node:
 * - `balancer`: the clients' load balancer stops using it after its misses.
 * - `suspicion`: gossip declares it dead, and the routing mesh drops its tasks.
 * - `heartbeat`: the leader marks it Down.
 * - `election`: it starts an election.
 *
 * On a task or container:
 * - `health`: it becomes unhealthy after its misses.
 * - `stop-delay`: it has left the routing mesh, and gets its stop signal.
 * - `stop-grace`: it has had its stop signal, and is killed.
 * - `restart`: its restart policy starts it again.
 * - `restart-delay`: it replaces a task, and may start.
 *
 * On a service:
 * - `update-delay`: its update goes on to the next task.
 * - `update-monitor`: its update completes.
 */
export type RunningTimerKind =
  | 'balancer'
  | 'suspicion'
  | 'heartbeat'
  | 'election'
  | 'health'
  | 'stop-delay'
  | 'stop-grace'
  | 'restart'
  | 'restart-delay'
  | 'update-delay'
  | 'update-monitor';

/**
 * The reasons that nothing will act on a broken object:
 * - `no-health-check`: it hangs, and has no health check.
 * - `paused`: its container is paused, which Swarm counts as running.
 * - `no-restart`: it is unhealthy, but isn't a task.
 * - `no-quorum`: the node is lost, and no leader can mark it Down.
 * - `no-balancer`: the node is lost, and the clients send to it by name.
 */
export type MissingTimerKind =
  | 'no-health-check'
  | 'paused'
  | 'no-restart'
  | 'no-quorum'
  | 'no-balancer';

export interface Countdown {
  readonly startedAt: number;
  readonly endsAt: number;
  /** `at-most`: the wait can end earlier. `at-least`: the action may also wait for something else. */
  readonly bound?: 'at-most' | 'at-least';
}

/** A timer has a countdown or misses. One of a `MissingTimerKind` has neither. */
export interface TimerFacts {
  readonly id: string;
  readonly kind: RunningTimerKind | MissingTimerKind;
  readonly on: TimerTarget;
  readonly countdown?: Countdown;
  readonly misses?: { readonly count: number; readonly of: number };
  /** The node that runs the timer. Set only where nodes disagree, as in a partition. */
  readonly by?: string;
}
