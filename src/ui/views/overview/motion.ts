/** The scene's requests and messages at one moment: the dots under way, and the marks on the canvas. */
import { looksPaused, type ClusterState } from '../../state/cluster-store';
import { LAG_US, virtualNow } from '../../state/virtual-time';
import { FAILURE_US, TRIP_US, messageDot, requestDot, type Dot } from './dots';
import type { Trip } from './trips';

/** Above this many messages per second of wall time, flow replaces their dots. */
const FLOW_FROM = 200;
/** Dots start and crosses change only at multiples of this, because each change costs the page's thread a frame. */
const TICK_US = 200_000;
const MAX_STRETCH = 50;

/** The virtual time to draw, and the factor by which journeys are stretched. */
export function timeOf(state: ClusterState) {
  const { now, speed, paused } = state.clock;
  const stretch = looksPaused(state) ? 1 : Math.min(speed, MAX_STRETCH);
  return { now: paused ? now : virtualNow(state) - LAG_US * stretch, stretch };
}

export interface Motion {
  readonly dots: readonly Dot[];
  /** The requests that have just failed. */
  readonly failed: readonly Trip[];
  readonly isFlow: boolean;
  /** The virtual time at which this changes without an update. */
  readonly until: number;
}

/** `own` is the ID of the user's last command. */
export function motionOf(
  state: ClusterState,
  trips: readonly Trip[],
  own: number | undefined,
  isReduced: boolean,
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
  const messages = (isFlow ? [] : flights)
    .filter(({ channel }) => channel !== 'request')
    .map((flight) => messageDot(flight, timing, own))
    .filter((dot) => dot.to > now && !isLeftOver(dot));
  // A still picture shows a failure at once.
  const failures = trips.filter(({ failure }) => failure !== undefined);
  const tick = TICK_US * stretch;
  const onTick = (at: number) => (clock.paused ? at : Math.floor(at / tick) * tick);
  const failsAt = ({ at }: Trip) => (isStill ? at : onTick(at + TRIP_US * stretch + tick / 2));
  const goneAt = ({ at }: Trip) => onTick(at + (TRIP_US + FAILURE_US) * stretch);
  const requests = trips
    .filter(({ failure }) => failure === undefined || !isStill)
    .map((trip) => requestDot(trip, timing))
    .filter(({ to }) => to > now);
  // With reduced motion, dots are drawn only while they stand still.
  const dots = isReduced && !looksPaused(state) ? [] : [...requests, ...messages];
  const startsAt = ({ from }: Dot) => onTick(from);
  const endsAt = ({ to }: Dot) => Math.ceil(to / tick) * tick;
  const changes = [
    ...dots.map(startsAt),
    ...dots.map(endsAt),
    ...failures.map(failsAt),
    ...failures.map(goneAt),
  ];
  return {
    dots: dots.filter((dot) => startsAt(dot) <= now),
    failed: failures.filter((trip) => failsAt(trip) <= now && now < goneAt(trip)),
    isFlow,
    until: Math.min(...changes.filter((at) => at > now)),
  };
}
