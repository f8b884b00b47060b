/** Preloaded by the npm scripts that run the simulator from source, so that generated files are never stale. */
import { register } from 'node:module';
import { isMainThread } from 'node:worker_threads';

// Worker threads inherit the flag that preloads this file, but cannot load TypeScript yet.
if (isMainThread) {
  register('./resolve-hook.mjs', import.meta.url);
  (await import('./sources.ts')).generateSources();
}
