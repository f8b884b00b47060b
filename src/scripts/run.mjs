/**
 * The launcher of the npm scripts: `node src/scripts/run.mjs [FILE [ARGUMENT...]]` installs missing dependencies,
 * updates the generated sources, and runs a TypeScript file.
 */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { installPackages } from './install.mjs';

const LOADER = new URL('../host/node/load-typescript.mjs', import.meta.url).href;
const [node, , file, ...args] = process.argv;

installPackages();
await import(LOADER);
(await import('./generate/sources.ts')).generateSources();
if (file !== undefined) {
  // Child processes that inherit Node's flags can then load TypeScript too.
  process.execArgv.push('--import', LOADER);
  process.argv = [node, resolve(file), ...args];
  await import(pathToFileURL(file).href);
}
