/**
 * The messages that a board shows at a virtual time. A message crosses a LAN in under a millisecond, so while
 * time runs, the drawing stretches each trip, and holds a reply back until its request has arrived.
 */
import type { Flight } from '../../../host/index.ts';

export interface Shown {
  readonly flight: Flight;
  readonly hasLabel: boolean;
}

const TRIP_US = 600_000;
/** A message that is sent this soon after another arrived is drawn after it. */
const REPLY_US = 20_000;
const MAX_CHAIN = 4;
/** Above this speed, arrows would only flicker. */
const MAX_SPEED = 4;
const MAX_SHOWN = 16;
/** A lost message stays in a paused picture for one probe or heartbeat period. */
const LOST_US = 1_000_000;

export const isInFlight = ({ arrivesAt }: Flight, now: number) =>
  arrivesAt !== undefined && arrivesAt > now;

const lastPerLink = (shown: readonly Shown[]) => [
  ...new Map(shown.map((each) => [`${each.flight.from} ${each.flight.to}`, each])).values(),
];
const labeled = (flight: Flight): Shown => ({ flight, hasLabel: true });

/** The messages in flight and those just lost or, if there are none, the last exchange. */
export function whilePaused(flights: readonly Flight[], now: number): readonly Shown[] {
  const waiting = flights.filter((flight) => isInFlight(flight, now));
  const lost = flights.filter(
    ({ arrivesAt, sentAt }) => arrivesAt === undefined && now - sentAt < LOST_US,
  );
  const arrived = flights.filter(({ arrivesAt = Infinity }) => arrivesAt <= now);
  const isIdle = waiting.length + lost.length === 0;
  const end = isIdle ? (arrived.at(-1)?.arrivesAt ?? now) : now;
  const last = arrived.filter(({ arrivesAt }) => end - arrivesAt! < REPLY_US);
  return [
    ...waiting.slice(-MAX_SHOWN).map(labeled),
    ...lastPerLink(lost.map(labeled)),
    ...lastPerLink(last.map((flight) => ({ flight, hasLabel: isIdle }))),
  ].slice(0, MAX_SHOWN);
}

/** Routine messages have no label, unless they are slow enough to be clicked. */
export function whileRunning(
  flights: readonly Flight[],
  now: number,
  speed: number,
  isRoutine: (flight: Flight) => boolean,
): readonly Shown[] {
  if (speed > MAX_SPEED) return [];
  const trip = TRIP_US * Math.min(speed, 1);
  const arrivals = new Map<string, { at: number; depth: number }>();
  const shown = flights.flatMap((flight) => {
    const { from, to, sentAt, arrivesAt = sentAt } = flight;
    const before = arrivals.get(from);
    const isReply = before && sentAt >= before.at && sentAt - before.at < REPLY_US;
    const depth = isReply ? Math.min(before.depth + 1, MAX_CHAIN - 1) : 0;
    const isSlow = arrivesAt - sentAt > trip;
    if (flight.arrivesAt !== undefined && !isSlow) arrivals.set(to, { at: arrivesAt, depth });
    const start = sentAt + depth * trip;
    const isDue = isSlow ? now < arrivesAt : now >= start && now < start + trip;
    return isDue ? { flight, hasLabel: isSlow || !isRoutine(flight) } : [];
  });
  const labelsLast = shown.toSorted((a, b) => Number(a.hasLabel) - Number(b.hasLabel));
  return lastPerLink(labelsLast).slice(-MAX_SHOWN);
}
