/** Polling for data that isn't in a node's state updates. */
import { useEffect } from 'react';
import { useCluster } from '../../state/cluster-store';

/**
 * Calls `read` repeatedly while the cluster runs. A paused cluster is read once, and again after each step or
 * seek. `read` must be memoized, and must drop its result once `signal` is aborted.
 */
export function usePoll(read: (signal: AbortSignal) => Promise<void>, everyMs: number): void {
  const pausedAt = useCluster((s) => (s.clock.paused ? s.clock.now : undefined));
  useEffect(() => {
    const stop = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const poll = async () => {
      await read(stop.signal);
      if (stop.signal.aborted || pausedAt !== undefined) return;
      timer = setTimeout(() => void poll(), everyMs);
    };
    void poll();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [read, everyMs, pausedAt]);
}
