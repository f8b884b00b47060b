/** The requests that are under way, as the host reports them for the picture. */
import { MILLISECOND_US, SECOND_US, deepFreeze } from '../lib/base';
import type { FailureReason } from './request-report';

/** A request that has been open for this long counts as waiting. */
export const WAITING_US = 300 * MILLISECOND_US;
/** A request is listed for this long after it was sent, and after it ended. */
export const TRAVEL_US = 1500 * MILLISECOND_US;
/** Failures are listed for this long after the last of their kind. */
export const BADGE_US = 6 * SECOND_US;
/** The number of waiting requests that are listed for one place. The rest are only counted. */
export const HANDFUL = 6;

/** The point that a request has reached. A node that is down or frozen has the request at its port. */
export interface RequestSpot {
  readonly node: string;
  readonly container?: { readonly id: string; readonly name: string } | undefined;
  /** Set if the request is stuck on the cut link from this node to `node`. */
  readonly cutFrom?: string | undefined;
}

/** A task's successor on the same node has the same key. */
const spotKey = ({ node, container, cutFrom }: RequestSpot): string =>
  `${node}/${container?.name ?? ''}/${cutFrom ?? ''}`;

interface Reachability {
  isAlive(node: string): boolean;
  areLinked(a: string, b: string): boolean;
}

/** The first obstacle on the way from `entry` to the furthest spot that a request was sent to, or that spot. */
export function spotAlong(entry: string, furthest: RequestSpot, net: Reachability): RequestSpot {
  const { node } = furthest;
  if (!net.isAlive(entry)) return { node: entry };
  if (node === entry) return furthest;
  if (!net.isAlive(node)) return { node };
  return net.areLinked(entry, node) ? furthest : { node, cutFrom: entry };
}

/** One attempt at a request. */
export interface SentRequest {
  readonly id: string;
  readonly sentAt: number;
  readonly deadline?: number;
  readonly entry: string;
  readonly spot: RequestSpot;
  readonly endedAt?: number | undefined;
  readonly failure?: FailureReason | undefined;
}

export interface WaitingGroup {
  readonly count: number;
  /** At least one, and at most `HANDFUL`. */
  readonly oldest: readonly SentRequest[];
}

/** The state of the `chaos traffic` clients at one instant. */
export interface InFlightReport {
  /** The requests that were sent or ended in the last `TRAVEL_US`. Real mode traces them only afterward. */
  readonly traveling?: readonly SentRequest[];
  readonly waiting: readonly WaitingGroup[];
  /** The checks in a row that each node has missed, of those that the load balancer still uses. */
  readonly misses: Readonly<Record<string, number>>;
  /** The nodes that get requests without a load balancer. */
  readonly pinned: readonly string[];
}

/** A node that misses this many checks in a row gets no more requests. */
export const BALANCER_MISSES = 2;

/** Groups the requests that have been open for `WAITING_US` by their spot. */
export function waitingAmong(open: readonly SentRequest[], now: number): WaitingGroup[] {
  const groups = new Map<string, { count: number; oldest: SentRequest[] }>();
  for (const request of open.toSorted((a, b) => a.sentAt - b.sentAt)) {
    if (now - request.sentAt < WAITING_US) break;
    const key = request.spot.container?.id ?? spotKey(request.spot);
    const group = groups.get(key) ?? { count: 0, oldest: [] };
    groups.set(key, group);
    if (++group.count <= HANDFUL) group.oldest.push(request);
  }
  return [...groups.values()];
}

export interface SpotFailure {
  readonly at: number;
  readonly reason: FailureReason;
  readonly spot?: RequestSpot;
}

/** The requests that failed at one spot for one reason, with no gap of `BADGE_US` between them. */
export interface FailureStreak<Failure extends SpotFailure> {
  /** The same for every streak of this spot and reason. */
  readonly id: string;
  readonly count: number;
  readonly last: Failure;
}

const MAX_STREAKS = 200;

/** Counts a failure in the latest streak of its spot and reason. One without a spot has no place to be drawn. */
export function addToStreak<Failure extends SpotFailure>(
  streaks: Map<string, FailureStreak<Failure>>,
  last: Failure,
): void {
  if (!last.spot) return;
  const id = `${last.reason}/${spotKey(last.spot)}`;
  const before = streaks.get(id);
  const count = before && last.at - before.last.at < BADGE_US ? before.count + 1 : 1;
  streaks.delete(id);
  streaks.set(id, deepFreeze({ id, count, last }));
  if (streaks.size > MAX_STREAKS) streaks.delete(streaks.keys().next().value!);
}

/** A recent connection of a user's command, as its own node knows it. */
export interface CommandCall {
  readonly flow: string;
  /** When its client stopped waiting; absent while it waits to connect, or for an HTTP response. */
  readonly endedAt?: number | undefined;
  readonly failure?: FailureReason | undefined;
}
