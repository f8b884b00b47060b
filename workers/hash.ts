/** Entry point of the worker that hashes a subset of an image's layers. */
import type { WorkerScope } from '../src/host/fleet/node-worker.ts';
import { serveHashes } from '../src/host/fleet/web-hash.ts';

serveHashes(globalThis as unknown as WorkerScope);
