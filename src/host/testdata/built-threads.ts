/**
 * For tests with workers: what threads load is built once, where each thread would read and translate the sources
 * anew, hundreds of files.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { keepPaths, nameOf } from '../../scripts/build/keep-paths';
import { installWorkers } from '../node/worker-threads';

const ROOT = join(import.meta.dirname, '../../..');

/** `started`: the files of workers, from the project's folder. Answers what takes the built ones away. */
export async function installBuiltWorkers(...started: readonly string[]): Promise<() => void> {
  mkdirSync(join(ROOT, '.cache'), { recursive: true });
  const folder = mkdtempSync(join(ROOT, '.cache/threads-'));
  const all = ['src/host/node/thread-entry.ts', ...started];
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [keepPaths(all, folder)],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      target: 'node20',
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
