/** A single reading of a simulated cluster, for callers that don't follow its updates. */
import type { ClusterUpdate } from '../protocol/cluster-host.ts';
import type { SimulatedHost } from '../protocol/sim-host.ts';

/**
 * Requests the state of all nodes at `now`. Regular updates are paced by the wall clock, so relying on them
 * would make a wait nondeterministic.
 */
export async function stateAt(host: SimulatedHost, now: number): Promise<ClusterUpdate> {
  let last!: ClusterUpdate;
  let screens: ClusterUpdate['screens'] = {};
  let stop = (): unknown => undefined;
  const arrived = new Promise<void>((resolve) => {
    stop = host.subscribe((update) => {
      screens = { ...screens, ...update.screens };
      last = update;
      if (update.clock.now >= now) resolve();
    });
  });
  await host.refresh();
  await arrived;
  stop();
  return { ...last, screens };
}
