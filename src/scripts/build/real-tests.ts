/** Bundles the proofs that run in the emulated host (`testing/real/kernel.sh`), and the backend for them. */
import { join } from 'node:path';
import { defineConfig } from 'vite';
import { keepPaths, nameOf } from './keep-paths.ts';
import programs from './programs.ts';

const ROOT = join(import.meta.dirname, '../../..');
const STARTED = [
  ...['seed', 'kernel', 'isolation', 'power-cut'].map((name) => `src/testing/real/${name}.ts`),
  'src/backend/main.ts',
];
/** Named by the page's client, but not started by one of real engines. */
const NAMED = ['src/host/node/thread-entry.ts', 'workers/cluster.ts', 'workers/hash.ts'];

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
