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
import { createMachine, hashHere, hashLargeWith, loadDeferred, loadPart } from '../src/sim/node';

const web = new WebHasher(
  () => new Worker(new URL('hash.ts', import.meta.url), { type: 'module' }),
);

/**
 * A separate variable, because a bundler that sees `import.meta.url` inside `new URL` tries to resolve the
 * file.
 */
const here = import.meta.url;

let hasher: Promise<void> | undefined;
/**
 * Loads the deferred code and the fast hasher. Large contents are hashed in plain JavaScript until that hasher has
 * loaded, and also in environments that don't allow it to run.
 */
function loadRest() {
  hasher ??= quickHasher().then(hashLargeWith, () => undefined);
  return loadDeferred();
}
const hash = (job: HashJob) => web.hash(job).catch(() => hashHere(job));

serveEither(
  globalThis as unknown as WorkerScope,
  () => new Worker(import.meta.url, { type: 'module' }),
  {
    makeMachine: createMachine,
    compute: jobsOf({ loadPart, hashHere }, here, hash),
    loadDeferred: loadRest,
  },
);
