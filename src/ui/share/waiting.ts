/**
 * What the page waits for when nothing moves: machines that start, a run that is repeated, or a cluster that
 * hears nobody any more because one machine is at a computation without an end. Slow computers take long over
 * all three, so silence counts only as far as the page itself was awake, and against the time of the start.
 */
import { create } from 'zustand';
import { host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { useSeek } from '../state/seek';

export type Waiting =
  | { readonly for: 'nothing' }
  | { readonly for: 'the start' }
  /** Virtual microseconds; the end is not known at once. */
  | { readonly for: 'a repetition'; readonly at: number; readonly until: number | undefined }
  | { readonly for: 'a computation'; readonly seconds: number };

/** What one look at the cluster finds; times are milliseconds of the page's clock. */
export interface Look {
  readonly nowMs: number;
  /** When the cluster was last heard of: a running clock is told each second. */
  readonly heardMs: number;
  readonly ready: boolean;
  /** The clock stands, or nobody sees the page and browsers let it sleep. */
  readonly rests: boolean;
  readonly repeats: false | Omit<Extract<Waiting, { for: 'a repetition' }>, 'for'>;
}

export interface Watch {
  readonly waiting: Waiting;
  readonly lookedMs: number;
  readonly silentMs: number;
  readonly repeatsMs: number;
  /** How long the machines took to start: undefined until they have. */
  readonly startMs: number | undefined;
}

const LOOK_MS = 1000;
/** A look that comes later than this finds news that wait to be read. */
const LATE_MS = 2 * LOOK_MS;
/** What is over sooner is not worth a word. */
const SHORT_MS = 2000;
const STUCK_MS = 12_000;
/** A silence of so many starts is none of a slow computer. */
const STUCK_STARTS = 3;
/** A repetition goes through long computations, too. */
const STUCK_REPEATING = 10;

const NOTHING: Waiting = { for: 'nothing' };

export const beginWatch = (nowMs: number): Watch => ({
  waiting: NOTHING,
  lookedMs: nowMs,
  silentMs: 0,
  repeatsMs: 0,
  startMs: undefined,
});

export function lookAgain(before: Watch, look: Look): Watch {
  const { nowMs, heardMs, ready, rests, repeats } = look;
  const passedMs = nowMs - before.lookedMs;
  const awakeMs = passedMs > LATE_MS ? 0 : passedMs;
  const isHeard = heardMs > before.lookedMs;
  const watch = {
    lookedMs: nowMs,
    silentMs: !ready || isHeard || rests ? 0 : before.silentMs + awakeMs,
    repeatsMs: repeats ? before.repeatsMs + awakeMs : 0,
    startMs: before.startMs ?? (ready ? nowMs : undefined),
  };
  const patienceMs =
    Math.max(STUCK_MS, STUCK_STARTS * (watch.startMs ?? 0)) * (repeats ? STUCK_REPEATING : 1);
  const waiting = (): Waiting => {
    if (!ready) return nowMs > SHORT_MS ? { for: 'the start' } : NOTHING;
    if (watch.silentMs > patienceMs) {
      return { for: 'a computation', seconds: Math.round((nowMs - heardMs) / 1000) };
    }
    return repeats && watch.repeatsMs > SHORT_MS ? { for: 'a repetition', ...repeats } : NOTHING;
  };
  return { ...watch, waiting: waiting() };
}

export const useWaiting = create<Waiting>(() => NOTHING);

/** Looks at the cluster until told to end. */
export function watchCluster(): () => void {
  let watch = beginWatch(performance.now());
  const timer = setInterval(() => {
    if (!host().can.rewind) return;
    const { clock, clockAt, knownUntil, ready } = useCluster.getState();
    const { underway, target } = useSeek.getState();
    watch = lookAgain(watch, {
      nowMs: performance.now(),
      heardMs: clockAt,
      ready,
      rests: document.hidden || (clock.paused && !underway),
      repeats: underway && { at: clock.now, until: target ?? knownUntil },
    });
    useWaiting.setState(watch.waiting, true);
  }, LOOK_MS);
  return () => clearInterval(timer);
}

/** "Repeating the run: 9 of 26 s" */
export function repetitionWords(at: number, until: number | undefined): string {
  if (until === undefined) return 'Repeating the run';
  const [unit, us] = until < 180_000_000 ? ['s', 1_000_000] : ['min', 60_000_000];
  const end = Math.ceil(until / us);
  return `Repeating the run: ${Math.min(end, Math.floor(at / us))} of ${end} ${unit}`;
}
