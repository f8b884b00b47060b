/** Preloaded by the npm scripts that run the simulator from source, so that generated files are never stale. */
import { register } from 'node:module';
import { isMainThread } from 'node:worker_threads';

// Do nothing in worker threads: they preload this file too, but can't load TypeScript at this point.
if (isMainThread) {
  register('../../host/node/source-hooks.mjs', import.meta.url);
  (await import('./sources.ts')).generateSources();
}
