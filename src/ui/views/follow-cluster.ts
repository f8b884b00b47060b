/** Polling that is driven by the cluster's updates, so that a paused or hidden picture does no work. */
import type { StoreApi } from 'zustand';
import type { ClusterState } from '../state/cluster-store';
import { restBetweenReads } from '../state/cluster-waits';

/**
 * Calls `read` now and whenever the cluster has advanced, at most once per `intervalMs`, and passes the results
 * to `show`. Returns a function that stops it.
 */
export function followCluster<T>(
  cluster: StoreApi<ClusterState>,
  read: () => Promise<T>,
  show: (result: T) => void,
  intervalMs: number,
): () => void {
  let [isStopped, isBusy, isStale] = [false, false, false];
  const refresh = async () => {
    isStale = isBusy;
    if (isBusy || isStopped) return;
    isBusy = true;
    try {
      const result = await read();
      if (!isStopped) show(result);
    } finally {
      void restBetweenReads(intervalMs).then(() => {
        isBusy = false;
        if (isStale) void refresh();
      });
    }
  };
  void refresh();
  const unsubscribe = cluster.subscribe((state, before) => {
    if (state.model !== before.model || state.clock.now !== before.clock.now) void refresh();
  });
  return () => {
    isStopped = true;
    unsubscribe();
  };
}
