/**
 * Prebuilt worker scripts for tests. Without them, every worker thread would read hundreds of source files
 * and remove their types.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { keepPaths, nameOf } from '../../../tools/build/keep-paths.ts';
import { installWorkers } from '../node/worker-threads.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** Builds the workers in `started` (paths relative to the project root). Returns a cleanup function. */
export async function installBuiltWorkers(...started: readonly string[]): Promise<() => void> {
  mkdirSync(join(ROOT, '.cache'), { recursive: true });
  const folder = mkdtempSync(join(ROOT, '.cache/threads-'));
  const all = ['src/host/node/pack-thread.ts', 'src/host/node/thread-entry.ts', ...started];
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [keepPaths(all, folder)],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      target: 'node26',
      outDir: folder,
      minify: false,
      rolldownOptions: {
        checks: { pluginTimings: false },
        input: Object.fromEntries(all.map((file) => [nameOf(file), join(ROOT, file)])),
        output: { entryFileNames: '[name].js' },
      },
    },
  });
  installWorkers(pathToFileURL(`${folder}/`));
  return () => {
    installWorkers();
    rmSync(folder, { recursive: true });
  };
}
