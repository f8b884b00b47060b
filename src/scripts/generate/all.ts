/**
 * Regenerates every generated file that is missing or out of date, before builds and checks that run in
 * parallel.
 */
import { makeMissingPacks } from './packs.ts';
import { generateSources } from './sources.ts';

generateSources();
makeMissingPacks();
