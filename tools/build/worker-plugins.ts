/** The plugins that decide how the simulator's worker is split into scripts and loaded. */
import type { PluginOption } from 'vite';
import { cachedWorker } from './cached-worker.ts';
import { deferredImports } from './deferred-imports.ts';
import { keepExports } from './one-simulator.ts';

export const workerPlugins = (): PluginOption[] => [
  deferredImports(),
  keepExports(),
  cachedWorker(),
];
