/**
 * Regenerates every generated file that is missing or out of date, before builds and checks that run in
 * parallel.
 */
import { makeMissingPacks } from './packs.ts';
import { generateSources } from './sources.ts';

generateSources();
if (!(await makeMissingPacks())) {
  console.error('This command needs every pack. "npm start" works without them.');
  process.exitCode = 1;
}
