/** The spots at which requests wait or fail, and the count of the failures at each. */
import { SECOND_US, deepFreeze } from '../lib/base/index.ts';

/**
 * The reason that a request failed. `reset` includes a connection that closed before the response was
 * complete. `invalid` means that the response was not HTTP, or that its status, though below 500, was not one
 * that the target expects.
 */
export type FailureReason = 'refused' | 'timeout' | 'reset' | '5xx' | 'invalid';

/** Failures are listed for this long after the last of their kind. */
export const BADGE_US = 6 * SECOND_US;

/** The point that a request has reached. A node that is down or frozen has the request at its port. */
export interface RequestSpot {
  readonly node: string;
  readonly container?: { readonly id: string; readonly name: string } | undefined;
  /** Set if the request is stuck on the cut link from this node to `node`. */
  readonly cutFrom?: string | undefined;
}

/** A task's successor on the same node has the same key. */
export const spotKey = ({ node, container, cutFrom }: RequestSpot): string =>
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
