#!/usr/bin/env node
/** Launcher for the `drydock` command. Prints a clear error if Node.js is too old to load the program. */
import { existsSync } from 'node:fs';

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
  // Only the subcommands load enough code to gain from a cache. Root must not trust its shared folder.
  if (/^[a-z]/.test(process.argv[2] ?? '') && process.getuid?.() !== 0)
    (await import('node:module')).enableCompileCache();
  await import(program.href);
}
