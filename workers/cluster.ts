/**
 * Entry point of every worker: the simulation loop, which owns virtual time and the network, and the node
 * workers that it creates. They share one script, so a browser loads it once. With `?host=inline`, the
 * page imports the same script.
 */
import type { HashJob } from '../src/api/index.ts';
import { serveEither, serveHere, type Ports } from '../src/host/driver/cluster-worker.ts';
import { jobsOf } from '../src/host/fleet/jobs.ts';
import type { WorkerScope } from '../src/host/fleet/node-worker.ts';
import { quickHasher } from '../src/host/platform/quick-hash.ts';
import { WebHasher } from '../src/host/fleet/web-hash.ts';
import {
  createMachine,
  hashHere,
  hashLargeWith,
  loadDeferred,
  loadPart,
} from '../src/sim/node/index.ts';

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

const simulator = (hashJob: (job: HashJob) => unknown) => ({
  makeMachine: createMachine,
  compute: jobsOf({ loadPart, hashHere }, here, hashJob),
  loadDeferred: loadRest,
});

/** Runs a cluster on the page's thread, without starting any worker (host/connections/script-connection.ts). */
export const serveOnPage = (ports: Ports) => serveHere(ports, simulator(hashHere));

if (!('document' in globalThis))
  serveEither(
    globalThis as unknown as WorkerScope,
    () => new Worker(import.meta.url, { type: 'module' }),
    simulator(hash),
  );
