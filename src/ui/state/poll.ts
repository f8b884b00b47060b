/** The schedule of a view's reads: one at a time, and only after the cluster has changed. */
import type { ClusterState } from './cluster-store.ts';

/** The longest pause before a read that the user is waiting for. */
export const SOON_MS = 300;
/** A slow read is followed by a pause of the same length, up to this limit. */
const SLOW_MAX_MS = 2500;
/** A class shares real mode's backend, so it is read less often while its nodes report no change. */
const REAL_SLOWDOWN = 6;

/** The pause between reads that an update calls for. It is infinite if nothing has changed. */
export function pauseAfter(
  { model, clock }: ClusterState,
  before: ClusterState,
  everyMs: number,
  isReal: boolean,
): number {
  if (model === before.model && clock.now === before.clock.now) return Infinity;
  if (clock.paused) return Math.min(everyMs, SOON_MS);
  return isReal && model.nodes === before.model.nodes ? everyMs * REAL_SLOWDOWN : everyMs;
}

/** Reads now and on request. `show` gets each result, or undefined if the read failed. */
export function startPoll<T>(
  read: () => Promise<T | undefined>,
  show: (result: T | undefined) => void,
) {
  let isBusy = false;
  let isStopped = false;
  let wantedMs = Infinity;
  let slowMs = 0;
  let endedAt = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function run() {
    isBusy = true;
    wantedMs = Infinity;
    const startedAt = performance.now();
    const result = await read().catch(() => undefined);
    endedAt = performance.now();
    slowMs = Math.min(endedAt - startedAt, SLOW_MAX_MS);
    isBusy = false;
    if (!isStopped) show(result);
    request(wantedMs);
  }

  /** Asks for one more read, `pauseMs` after the last one. The shortest request wins, and 0 never waits. */
  function request(pauseMs: number) {
    wantedMs = Math.min(wantedMs, pauseMs);
    if (isBusy || isStopped || pauseMs > wantedMs || wantedMs === Infinity) return;
    clearTimeout(timer);
    const leftMs = endedAt + Math.max(wantedMs, slowMs) - performance.now();
    if (wantedMs === 0 || leftMs <= 0) void run();
    else timer = setTimeout(() => void run(), leftMs);
  }

  function stop() {
    isStopped = true;
    clearTimeout(timer);
  }

  void run();
  return { request, stop };
}
