/** Bundling of the programs that the benchmarks measure, so that they run as the installed package does. */
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';

/** Bundles a program in this folder, and returns the path of the result. */
export async function bundle(name: string): Promise<string> {
  const root = join(import.meta.dirname, '../../..');
  // The bundle finds its data files by relative paths, so its folder must be next to `programs`.
  const outDir = mkdtempSync(join(root, 'programs-'));
  process.on('exit', () => rmSync(outDir, { recursive: true, force: true }));
  const input = { [name]: join(import.meta.dirname, `${name}.ts`) };
  await build({
    configFile: join(root, 'tools/build/programs.ts'),
    logLevel: 'error',
    build: { outDir, rolldownOptions: { input } },
  });
  return join(outDir, `${name}.js`);
}
