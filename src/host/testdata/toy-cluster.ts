/** A worker that runs the simulation loop with toy nodes (toy-machine.ts), for the tests in src/host. */
import { serveCluster } from '../driver/cluster-worker';
import type { WorkerScope } from '../fleet/node-worker';
import { WorkerFleet } from '../fleet/worker-fleet';

const spawn = () => new Worker(new URL('./toy-node.ts', import.meta.url), { type: 'module' });

serveCluster(
  globalThis as unknown as WorkerScope,
  ({ workers, scenario }, ask) => new WorkerFleet(spawn, workers, scenario.nodes, ask),
);
