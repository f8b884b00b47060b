#!/usr/bin/env node
/** The command `drydock`: plain words for a Node that cannot read the rest. */
import { existsSync } from 'node:fs';

const program = new URL('../../programs/drydock.js', import.meta.url);
const [major, minor] = process.versions.node.split('.').map(Number);
if (major < 20 || (major === 20 && minor < 19)) {
  console.error(`Drydock needs Node 20.19 or later; this is ${process.version}.`);
  process.exitCode = 1;
} else if (!existsSync(program)) {
  console.error('This checkout is not built: run "npm run package" in it, or use "npm start".');
  process.exitCode = 1;
} else await import(program.href);
