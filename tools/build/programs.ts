/**
 * `vite build -c tools/build/programs.ts`: bundles the Node programs into `programs/`, so that the
 * installed package needs neither the sources nor their dependencies.
 */
import { join } from 'node:path';
import { defineConfig } from 'vite';
import { buildConstants } from './constants.ts';
import { keepPaths, nameOf } from './keep-paths.ts';
import { notices } from './notices.ts';

const ROOT = join(import.meta.dirname, '../..');
const FOLDER = 'programs';
/** Scripts that are launched rather than imported, so each needs its own output file. */
const STARTED = [
  'src/backend/engine/image-thread.ts',
  'src/bin/drydock.ts',
  'src/bin/testing.ts',
  'src/host/node/pack-thread.ts',
  'src/host/node/thread-entry.ts',
  'workers/cluster.ts',
  'workers/hash.ts',
];

export default defineConfig({
  root: ROOT,
  plugins: [keepPaths(STARTED, join(ROOT, FOLDER)), notices().write()],
  publicDir: false,
  define: buildConstants(),
  ssr: { noExternal: true, external: ['@lydell/node-pty'] },
  build: {
    ssr: true,
    target: 'node26',
    outDir: FOLDER,
    emptyOutDir: true,
    minify: true,
    chunkSizeWarningLimit: 10_000,
    rolldownOptions: {
      checks: { pluginTimings: false },
      input: Object.fromEntries(STARTED.map((file) => [nameOf(file), join(ROOT, file)])),
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: '[name]-[hash].js',
        // V8 keeps a script's source in memory, and one character beyond Latin-1 doubles its size.
        minify: { codegen: { asciiOnly: true } },
      },
    },
  },
});
