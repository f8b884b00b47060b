/** A worker that runs the simulation loop with toy nodes (toy-machine.ts), for the tests in src/host. */
import { serveCluster } from '../driver/cluster-worker.ts';
import type { WorkerScope } from '../fleet/node-worker.ts';
import { WorkerFleet } from '../fleet/worker-fleet.ts';

const spawn = () => new Worker(new URL('./toy-node.ts', import.meta.url), { type: 'module' });

serveCluster(
  globalThis as unknown as WorkerScope,
  ({ workers, scenario }, ask) => new WorkerFleet(spawn, workers, scenario.nodes, ask),
);
