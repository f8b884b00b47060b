/** Polling for data that isn't in a node's state updates. */
import { use, useEffect } from 'react';
import { commandFacts } from '../../../model';
import { currentMode } from '../../state/cluster';
import { ClusterSource, useCluster } from '../../state/cluster-store';
import { useCommands } from '../../state/command-store';

/** A class shares real mode's backend. The page polls it less often, and again as soon as a command ends. */
const REAL_SLOWDOWN = 6;

/**
 * Calls `read` repeatedly while the cluster runs. A paused cluster is read once, and again after each step or
 * seek. `read` must be memoized, and must drop its result once `signal` is aborted.
 */
export function usePoll(read: (signal: AbortSignal) => Promise<void>, everyMs: number): void {
  const pausedAt = useCluster((s) => (s.clock.paused ? s.clock.now : undefined));
  const cluster = use(ClusterSource);
  const isReal = currentMode() === 'real';
  const endedAt = useCommands(({ traces }) =>
    isReal && traces?.length ? commandFacts(traces.at(-1)!).endedAt : undefined,
  );
  const pauseMs = isReal ? everyMs * REAL_SLOWDOWN : everyMs;
  useEffect(() => {
    const stop = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const poll = async () => {
      // A hidden picture isn't updated, so it needs no data.
      if (cluster.getState() === useCluster.getState()) await read(stop.signal);
      if (stop.signal.aborted || pausedAt !== undefined) return;
      timer = setTimeout(() => void poll(), pauseMs);
    };
    void poll();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [cluster, read, pauseMs, pausedAt, endedAt]);
}
