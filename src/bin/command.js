#!/usr/bin/env node
/** Launcher for the `drydock` command. Prints a clear error if Node.js is too old to load the program. */
import { existsSync, statSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

const program = new URL('../../programs/drydock.js', import.meta.url);
if (parseInt(process.versions.node, 10) < 26) {
  console.error(`Drydock requires Node.js 26 or later, but found ${process.version}.`);
  process.exitCode = 1;
} else if (!existsSync(program)) {
  console.error(
    `This checkout isn't built yet. Run "npm run package" to build it, or use "npm start".`,
  );
  process.exitCode = 1;
} else {
  // `drydock real` runs as root, which must not read code from a shared folder, or leave files in a user's.
  if (statSync(program).uid === (process.getuid?.() ?? 0))
    module.enableCompileCache(fileURLToPath(new URL('../../.cache/compiled', import.meta.url)));
  await import(program.href);
}
