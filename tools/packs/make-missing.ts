/** Makes as many of the packs in its arguments as the npm registry allows. generate/packs.ts runs this script. */
import { readFileSync } from 'node:fs';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { BUILD_NAMES } from '../../src/host/node/releases.ts';
import { lockOfRelease, packsOfRelease, repack } from '../simulator-builds/packing.ts';
import { recipesOf } from './lock.ts';
import { LOCK, currentPacks, fileOf, heldPacks, isMissing, withoutDigest } from './paths.ts';
import { writePacks } from './write-packs.ts';

/** Releases share most packs, so an unavailable one would otherwise be tried for each release. */
const untried = new Set(process.argv.slice(2));

/** Returns the packs that are still missing although nothing failed to download. */
function make(packs: readonly string[], lock: () => string): readonly string[] {
  const wanted = packs.filter((pack) => untried.delete(pack));
  if (wanted.length === 0) return [];
  const titles = wanted.map(withoutDigest);
  const recipes = new Map([...recipesOf(lock())].filter(([title]) => titles.includes(title)));
  const written = writePacks(recipes);
  const isUnavailable = (title: string) => recipes.has(title) && !written.has(title);
  return wanted.filter((pack) => isMissing(pack) && !isUnavailable(withoutDigest(pack)));
}

// The most common packs come first, because a node may be waiting for them.
for (const packs of [heldPacks(), currentPacks()])
  for (const pack of make(packs, () => readFileSync(LOCK, 'utf8')))
    console.error(`The pack ${pack} doesn't match the lock file. Run "node tools/packs/make.ts".`);

for (const name of BUILD_NAMES) {
  if (make(packsOfRelease(name), () => lockOfRelease(name)).length === 0) continue;
  // Packing has changed since this release. Its own script gives the right bytes, but needs all of its packages.
  try {
    for (const [pack, bytes] of repack(name)) replaceFileSync(fileOf(pack), bytes);
  } catch {
    console.error(`The packing script of release ${name} failed.`);
  }
}
