/** Preloaded by the npm scripts that run the simulator from source, so that generated files are never stale. */
import { isMainThread } from 'node:worker_threads';

// Worker threads inherit the flag that preloads this file, but cannot load TypeScript yet.
if (isMainThread) (await import('./sources.ts')).generateSources();
