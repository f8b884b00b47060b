/**
 * Entry point of every worker: the simulation loop, which owns virtual time and the network, and the node
 * workers that it creates. They share one script, so a browser loads it once.
 */
import type { HashJob } from '../src/api';
import { serveEither } from '../src/host/cluster-worker';
import { jobsOf } from '../src/host/jobs';
import type { WorkerScope } from '../src/host/node-worker';
import { quickHasher } from '../src/host/quick-hash';
import { WebHasher } from '../src/host/web-hash';

const web = new WebHasher(
  () => new Worker(new URL('hash.ts', import.meta.url), { type: 'module' }),
);

/** Kept out of `new URL`, where a bundler would try to resolve the file. */
const here = import.meta.url;

serveEither(
  globalThis as unknown as WorkerScope,
  () => new Worker(import.meta.url, { type: 'module' }),
  async () => {
    const machines = await import('../src/sim/node');
    const { createMachine, hashHere, hashLargeWith } = machines;
    // Until the fast hasher has loaded, or where it is not allowed to run, large contents are hashed in
    // JavaScript.
    void quickHasher().then(hashLargeWith, () => undefined);
    const hash = (job: HashJob) => web.hash(job).catch(() => hashHere(job));
    return { makeMachine: createMachine, compute: jobsOf(machines, here, hash) };
  },
);
