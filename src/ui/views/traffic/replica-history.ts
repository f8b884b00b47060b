/** The number of a service's running replicas, second by second. The cluster keeps no such history. */
import { SECOND_US } from '../../../lib/base/index.ts';
import { useCluster } from '../../state/cluster-store.ts';

export interface ReplicaCount {
  readonly second: number;
  readonly count: number;
}

const MAX_SECONDS = 300;

let history: readonly ReplicaCount[] = [];

/** Oldest first. Seconds that the page didn't see are missing. */
export const replicaHistory = (): readonly ReplicaCount[] => history;

/** Returns a function that stops recording. */
export function recordReplicas(service: string): () => void {
  return useCluster.subscribe(({ clock, model, requests }) => {
    const second = Math.floor(clock.now / SECOND_US);
    // The last rush stays in the chart after its traffic has stopped.
    if (!requests?.rate || second === history.at(-1)?.second) return;
    const count = model.services.find(({ name }) => name === service)?.running ?? 0;
    const earlier = history.filter((each) => each.second < second).slice(-MAX_SECONDS);
    history = [...earlier, { second, count }];
  });
}
