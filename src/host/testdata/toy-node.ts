/** A worker that runs toy nodes (toy-machine.ts), for the tests in src/host. */
import { createToyMachine } from '../../sim/loop/testdata/toy-machine.ts';
import { serveNodes, type WorkerScope } from '../fleet/node-worker.ts';

serveNodes(globalThis as unknown as WorkerScope, createToyMachine, (job) =>
  Promise.resolve(`${String(job)}!`),
);
