/** A repeating timer that sleeps while the cluster is paused, so that a paused page does no work. */
import { useCluster } from './cluster-store.ts';
import { useSeek } from './seek.ts';

/**
 * Calls `tick` every `ms` while the cluster runs or seeks, or while `isNeeded`. Any update from a paused cluster
 * causes one more call. Returns a function that stops the timer.
 */
export function everyWhileActive(ms: number, tick: () => void, isNeeded = () => false): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const wake = () => {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (!useCluster.getState().clock.paused || useSeek.getState().underway || isNeeded()) wake();
      tick();
    }, ms);
  };
  const stops = [useCluster.subscribe(wake), useSeek.subscribe(wake)];
  wake();
  return () => {
    clearTimeout(timer);
    for (const stop of stops) stop();
  };
}
