/** The scene's requests and messages at one moment: the dots under way, and the marks on the canvas. */
import { looksPaused, type ClusterState } from '../../state/cluster-store';
import { LAG_US, virtualNow } from '../../state/virtual-time';
import { FAILURE_US, TRIP_US, isRecent, messageDot, requestDot, type Dot } from './dots';
import type { Trip } from './trips';

/** Above this many messages per second of wall time, flow replaces their dots. */
const FLOW_FROM = 200;
const MAX_STRETCH = 50;

/** The virtual time to draw, and the factor by which journeys are stretched. */
export function timeOf(state: ClusterState) {
  const { now, speed, paused } = state.clock;
  const stretch = looksPaused(state) ? 1 : Math.min(speed, MAX_STRETCH);
  return { now: paused ? now : virtualNow(state) - LAG_US * stretch, stretch };
}

export interface Motion {
  /** The dots that are under way, or about to leave. */
  readonly dots: readonly Dot[];
  /** The requests that have just failed. */
  readonly failed: readonly Trip[];
  readonly isFlow: boolean;
  /** The virtual time at which `failed` changes without an update. */
  readonly until: number;
}

/** `own` is the ID of the user's last command. */
export function motionOf(
  state: ClusterState,
  trips: readonly Trip[],
  own: number | undefined,
  { isReduced, isLate }: Readonly<Record<'isReduced' | 'isLate', boolean>>,
): Motion {
  const { clock, traffic, flights, model } = state;
  const { now, stretch } = timeOf(state);
  const isStill = looksPaused(state) || isReduced;
  const perSecond = traffic.raft + traffic.gossip + traffic.dispatcher + traffic.control;
  const isFlow = !isStill && perSecond * clock.speed > FLOW_FROM;
  const timing = { stretch, hasBeat: !clock.paused && clock.speed >= 1 };
  // A routine message waits for the beat, and by then its sender may have lost power.
  const isLeftOver = ({ flight, from }: Dot) =>
    flight!.sentAt < from && model.nodes.find(({ name }) => name === flight!.from)?.power !== 'on';
  // While frames are late, only a lost message is worth a dot.
  const messages = (isFlow ? [] : flights)
    .filter(({ arrivesAt }) => !isLate || clock.paused || arrivesAt === undefined)
    .filter((flight) => flight.channel !== 'request' && isRecent(flight, now, timing))
    .map((flight) => messageDot(flight, timing, own))
    .filter((dot) => dot.to > now && !isLeftOver(dot));
  // A still picture shows a failure at once.
  const failures = trips.filter(({ failure }) => failure !== undefined);
  const failsAt = ({ at }: Trip) => at + (isStill ? 0 : TRIP_US * stretch);
  const goneAt = ({ at }: Trip) => at + (TRIP_US + FAILURE_US) * stretch;
  const requests = trips
    .filter(({ failure }) => failure === undefined || !isStill)
    .map((trip) => requestDot(trip, timing))
    .filter(({ to }) => to > now);
  // With reduced motion, dots are drawn only while they stand still.
  const dots = isReduced && !looksPaused(state) ? [] : [...requests, ...messages];
  const changes = failures.flatMap((trip) => [failsAt(trip), goneAt(trip)]);
  return {
    dots,
    failed: failures.filter((trip) => failsAt(trip) <= now && now < goneAt(trip)),
    isFlow,
    until: Math.min(...changes.filter((at) => at > now)),
  };
}
