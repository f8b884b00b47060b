/**
 * Bundles the integration tests that run in the emulated host (`tools/real/kernel.sh`), and their backend.
 */
import { join } from 'node:path';
import { defineConfig } from 'vite';
import { keepPaths, nameOf } from './keep-paths.ts';
import programs from './programs.ts';

const ROOT = join(import.meta.dirname, '../..');
const STARTED = [
  ...['seed', 'kernel', 'isolation', 'power-cut'].map((name) => `tools/real/${name}.ts`),
  'src/backend/main.ts',
  'src/backend/engine/image-thread.ts',
  'src/host/node/pack-thread.ts',
  'src/host/node/thread-entry.ts',
];
/**
 * Worker scripts that the page's client code references, but never starts when it is connected to real
 * engines.
 */
const NAMED = ['workers/cluster.ts', 'workers/hash.ts'];

export default defineConfig({
  ...programs,
  plugins: [keepPaths([...STARTED, ...NAMED], join(ROOT, 'programs'))],
  build: {
    ...programs.build,
    minify: false,
    rolldownOptions: {
      ...programs.build?.rolldownOptions,
      input: Object.fromEntries(STARTED.map((file) => [nameOf(file), join(ROOT, file)])),
    },
  },
});
