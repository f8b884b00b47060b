/**
 * The journeys of requests. A request leaves as a dot when it is sent. Its answer comes back as a check mark,
 * and a failure leaves a cross. The travel takes far less than a frame, so it is stretched. A wait never is.
 */
import { groupBy, type RequestLife } from '../../../model/index.ts';
import type { Sprite } from './sprites.ts';
import type { Ways } from './ways.ts';

/** The time for one direction, at normal speed. Facts list a life for twice as long. */
const TRIP_US = 750_000;
/** A request that isn't answered at once arrives sooner, so that its travel hides little of its wait. */
const SLOW_TRIP_US = 450_000;
/** This is less than the time by which a running picture follows the clock, so a dot never changes its pace. */
const AT_ONCE_US = 100_000;
const CROSS_US = 600_000;
const CRAMPED_SIZE = 0.7;

const isSlow = ({ sentAt, endedAt = Infinity }: RequestLife) => endedAt - sentAt > AT_ONCE_US;

/** The time from which an open request is drawn as waiting. */
export const waitsFrom = ({ sentAt }: RequestLife): number => sentAt + SLOW_TRIP_US;

function timesOf(life: RequestLife, stretch: number) {
  const { sentAt, endedAt = Infinity, failure } = life;
  const arrives = sentAt + (isSlow(life) ? SLOW_TRIP_US : TRIP_US) * stretch;
  const ends = Math.max(arrives, endedAt);
  return { arrives, ends, gone: ends + (failure ? CROSS_US : TRIP_US) * stretch };
}

export const isAnswered = ({ endedAt, failure }: RequestLife): boolean =>
  endedAt !== undefined && failure === undefined;

export function journeyOf(life: RequestLife, ways: Ways, now: number, stretch: number): Sprite[] {
  const { arrives, ends, gone } = timesOf(life, stretch);
  const route = now < gone ? ways.route(life) : undefined;
  if (!route) return [];
  const key = `${life.id} ${life.place.key} ${arrives}`;
  const size = ways.isCramped ? CRAMPED_SIZE : 1;
  const sprites: Sprite[] = [{ key, look: 'request', route, size, from: life.sentAt, to: arrives }];
  const end = { key: `${key} end`, size, from: ends, to: gone };
  if (life.failure) sprites.push({ ...end, look: 'failure', route: route.slice(-1), isLost: true });
  if (isAnswered(life)) sprites.push({ ...end, look: 'answer', route: route.toReversed() });
  return sprites.filter(({ to }) => to > now);
}

/** More ways across the mesh than this are a tangle. Their requests are still drawn. */
const MAX_CROSSINGS = 3;

/** The ways across the routing mesh that these requests use. One that never gets them to a task is dashed. */
export function crossingsOf(
  lives: readonly RequestLife[],
  ways: Ways,
  now: number,
  stretch: number,
): Sprite[] {
  const crossing = lives.filter(
    (life) => !life.from && life.entry !== life.place.node && timesOf(life, stretch).gone > now,
  );
  const isStuck = (life: RequestLife) =>
    life.endedAt === undefined && life.place.id === undefined && waitsFrom(life) <= now;
  const pairs = [...groupBy(crossing, ({ entry, place }) => [entry, place.node].toSorted().join())];
  const stuck = pairs.filter(([, users]) => users.some(isStuck));
  // The order of the nodes, unlike that of the requests, keeps the choice still.
  const shown = (pairs.length > MAX_CROSSINGS ? stuck : pairs)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .slice(0, MAX_CROSSINGS);
  return shown.flatMap(([pair, users]) => {
    const route = ways.crossing(users.find(isStuck) ?? users[0]!);
    if (!route) return [];
    const look = users.some(isStuck) ? 'stuck-way' : 'way';
    const from = Math.min(...users.map(({ sentAt }) => sentAt));
    // An open request has no end yet, and the next update will extend its way.
    const last = Math.max(...users.map((life) => timesOf(life, stretch).gone));
    const to = Math.min(last, now + 2 * TRIP_US * stretch);
    return { key: `${pair} ${look} ${to}`, look, route, from, to };
  });
}

/** One of the clients' answered requests in each of these spans is drawn, and fewer where there is little room. */
const SPAN_US = 75_000;
const CRAMPED_SPAN_US = 250_000;

export function sampled(lives: readonly RequestLife[], ways: Ways, stretch: number): RequestLife[] {
  const spanUs = (ways.isCramped ? CRAMPED_SPAN_US : SPAN_US) * stretch;
  const spans = new Set<number>();
  return lives.filter((life) => {
    if (!isAnswered(life) || life.from) return true;
    const span = Math.floor(life.endedAt! / spanUs);
    return !spans.has(span) && spans.add(span);
  });
}

/** Answered requests are at least this far apart on the screen, and more so while frames are late. */
const SAMPLE_US = 50_000;
const LATE_SAMPLE_US = 200_000;
/** At high speed, failures too are more than could be told apart. Their badges count them all. */
const MAX_LIVES = 200;

/**
 * The lives that are drawn. At high speed, a journey takes longer than the facts list its life, so this keeps it.
 */
export class LifeLog {
  private readonly kept = new Map<string, RequestLife>();
  private seen = new Set<string>();
  private now = 0;
  private sampledAt = -Infinity;

  update(lives: readonly RequestLife[], now: number, stretch: number, isLate: boolean) {
    const { kept, seen } = this;
    const isPlain = stretch <= 1 && !isLate;
    if (isPlain || now < this.now) {
      kept.clear();
      seen.clear();
      this.sampledAt = -Infinity;
    }
    this.now = now;
    const gapUs = isPlain ? 0 : (isLate ? LATE_SAMPLE_US : SAMPLE_US) * stretch;
    this.seen = new Set(lives.map(({ id }) => id));
    for (const life of lives) {
      const isSampled = isAnswered(life) && !life.from && !kept.has(life.id) && !isPlain;
      if (isSampled && (seen.has(life.id) || life.sentAt < this.sampledAt + gapUs)) continue;
      if (isSampled) this.sampledAt = life.sentAt;
      if (kept.size < MAX_LIVES || kept.has(life.id)) kept.set(life.id, life);
    }
    for (const [id, life] of kept) {
      const { arrives, gone } = timesOf(life, stretch);
      if (!this.seen.has(id) && (life.endedAt === undefined ? arrives : gone) <= now)
        kept.delete(id);
    }
    return [...kept.values()];
  }
}
