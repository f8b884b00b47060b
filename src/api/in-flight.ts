/** The requests that are under way, as the host reports them for the picture. */
import { MILLISECOND_US } from '../lib/base/index.ts';
import type { ClientCall } from './calls.ts';
import { spotKey, type FailureReason, type RequestSpot } from './request-spots.ts';

/** A request that has been open for this long counts as waiting. */
export const WAITING_US = 300 * MILLISECOND_US;
/** A request is listed for this long after it was sent, and after it ended. */
export const TRAVEL_US = 1500 * MILLISECOND_US;
/** The number of waiting requests that are listed for one place. The rest are only counted. */
export const HANDFUL = 6;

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
  /** For a subscriber of `call-log`: the latest single requests, and those of the `request:ID` topics. */
  readonly calls?: readonly ClientCall[];
  /** The path that the clients ask for. */
  readonly path?: string;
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

/** A recent connection of a user's command, as its own node knows it. */
export interface CommandCall {
  readonly flow: string;
  /** When its client stopped waiting; absent while it waits to connect, or for an HTTP response. */
  readonly endedAt?: number | undefined;
  readonly failure?: FailureReason | undefined;
}
