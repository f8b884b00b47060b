/**
 * Detects why the page isn't moving: nodes are starting, a run is replaying, or one node's endless computation
 * blocks the cluster. All three take longer on a slow computer, so silence only counts while the page is awake,
 * and the threshold scales with the startup time.
 */
import { create } from 'zustand';
import { t } from '../../i18n/index.ts';
import { host, simulated } from '../state/cluster.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useSeek } from '../state/seek.ts';
import { everyWhileActive } from '../state/while-active.ts';

export type Waiting =
  | { readonly for: 'nothing' }
  | { readonly for: 'the start' }
  | { readonly for: 'a check' }
  /** Virtual microseconds. Neither is known at first, and an earlier simulator build may never report `at`. */
  | {
      readonly for: 'a repetition';
      readonly at: number | undefined;
      readonly until: number | undefined;
    }
  | { readonly for: 'a computation'; readonly seconds: number };

/** One poll of the cluster. Times are milliseconds on the page's clock. */
export interface Look {
  readonly nowMs: number;
  /** The time of the cluster's last update. A running cluster sends one every second. */
  readonly heardMs: number;
  /** The last sign of life from a lab's check, which the cluster waits for. */
  readonly checkedMs: number;
  readonly ready: boolean;
  /** The cluster is paused, or the page is hidden and may be throttled. */
  readonly rests: boolean;
  readonly repeats: false | Omit<Extract<Waiting, { for: 'a repetition' }>, 'for'>;
}

export interface Watch {
  readonly waiting: Waiting;
  readonly lookedMs: number;
  readonly silentMs: number;
  readonly repeatsMs: number;
  readonly checksMs: number;
  /** How long the nodes took to start. Undefined until they have. */
  readonly startMs: number | undefined;
}

const LOOK_MS = 1000;
/** A poll later than this means that the page was blocked, and updates may be queued. */
const LATE_MS = 2 * LOOK_MS;
/** Shorter waits get no notice. */
const SHORT_MS = 2000;
const STUCK_MS = 12_000;
/** Silence for this many startup times can't be explained by a slow computer. */
const STUCK_STARTS = 3;
/** A replay gets this many times longer, because it repeats long computations too. */
const STUCK_REPEATING = 10;

const NOTHING: Waiting = { for: 'nothing' };

export const beginWatch = (nowMs: number): Watch => ({
  waiting: NOTHING,
  lookedMs: nowMs,
  silentMs: 0,
  repeatsMs: 0,
  checksMs: 0,
  startMs: undefined,
});

export function lookAgain(before: Watch, look: Look): Watch {
  const { nowMs, heardMs, checkedMs, ready, rests, repeats } = look;
  const passedMs = nowMs - before.lookedMs;
  const awakeMs = passedMs > LATE_MS ? 0 : passedMs;
  const isChecking = checkedMs > before.lookedMs && !rests;
  const isHeard = heardMs > before.lookedMs || isChecking;
  const watch = {
    lookedMs: nowMs,
    silentMs: !ready || isHeard || rests ? 0 : before.silentMs + awakeMs,
    repeatsMs: repeats ? before.repeatsMs + awakeMs : 0,
    checksMs: isChecking ? before.checksMs + awakeMs : 0,
    startMs: before.startMs ?? (ready ? nowMs : undefined),
  };
  const patienceMs =
    Math.max(STUCK_MS, STUCK_STARTS * (watch.startMs ?? 0)) * (repeats ? STUCK_REPEATING : 1);
  // untranslated: the kinds of waiting
  const waiting = (): Waiting => {
    if (!ready && nowMs <= SHORT_MS) return NOTHING;
    if (!ready) return repeats ? { for: 'a repetition', ...repeats } : { for: 'the start' };
    if (watch.silentMs > patienceMs) {
      return { for: 'a computation', seconds: Math.round((nowMs - heardMs) / 1000) };
    }
    if (watch.checksMs > SHORT_MS) return { for: 'a check' };
    return repeats && watch.repeatsMs > SHORT_MS ? { for: 'a repetition', ...repeats } : NOTHING;
  };
  return { ...watch, waiting: waiting() };
}

export const useWaiting = create<Waiting>(() => NOTHING);

/** Polls the cluster. Returns a function that stops polling. */
export function watchCluster(): () => void {
  let watch = beginWatch(performance.now());
  return everyWhileActive(LOOK_MS, () => {
    if (!host().can.rewind) return;
    const { clock, clockAt, knownUntil, ready } = useCluster.getState();
    const { underway, progress, target } = useSeek.getState();
    watch = lookAgain(watch, {
      nowMs: performance.now(),
      heardMs: Math.max(clockAt, progress?.heardMs ?? 0),
      checkedMs: simulated().copyHeardMs,
      ready,
      rests: document.hidden || (clock.paused && !underway),
      repeats: underway && { at: progress?.at, until: target ?? knownUntil },
    });
    useWaiting.setState(watch.waiting, true);
  });
}

/** "Replaying the run: 9 of 26 s" */
export function repetitionWords(at: number | undefined, until: number | undefined): string {
  if (at === undefined || until === undefined) return t`Replaying the run`;
  const [unit, us] = until < 180_000_000 ? ['s', 1_000_000] : ['min', 60_000_000];
  const end = Math.ceil(until / us);
  const done = Math.min(end, Math.floor(at / us));
  return t`Replaying the run: ${done} of ${end} ${unit}`;
}
