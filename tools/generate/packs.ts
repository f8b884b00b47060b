/**
 * The packs (archives of npm packages) that simulated npm installs from, for the current simulator build and
 * for every released one.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { BUILD_NAMES } from '../../src/host/node/releases.ts';
import { packsOfRelease } from '../simulator-builds/packing.ts';
import { PACKS, currentPacks, isMissing, someOf, withoutDigest } from '../packs/paths.ts';

/** A pack's name ends in its digest, so releases share identical packs. */
export const allPacks = (): readonly string[] => [
  ...new Set([...currentPacks(), ...BUILD_NAMES.flatMap(packsOfRelease)]),
];

/**
 * Makes the missing packs in another process, and warns of any that it can't make. Resolves to whether all exist.
 */
export async function makeMissingPacks(only?: readonly string[]): Promise<boolean> {
  const all = allPacks();
  const wanted = (only ?? all).filter(isMissing);
  const { length } = wanted;
  if (length > 0) {
    console.error(
      `Making ${length} of the ${all.length} packs that simulated npm and Python use ...`,
    );
    const child = spawn(process.execPath, ['../packs/make-missing.ts', ...wanted], {
      cwd: import.meta.dirname,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    const stop = () => child.kill();
    process.once('exit', stop);
    await once(child, 'exit');
    process.off('exit', stop);
  }
  for (const file of existsSync(PACKS) ? readdirSync(PACKS) : [])
    if (file.endsWith('.pack') && !all.includes(basename(file, '.pack')))
      rmSync(join(PACKS, file), { force: true });
  const missing = all.filter(isMissing).map(withoutDigest);
  if (missing.length > 0)
    console.error(
      `Missing packs: ${someOf(missing)}. See "Missing packs" in docs/reference/troubleshooting.md.`,
    );
  else if (length > 0) console.error('All packs are ready.');
  return missing.length === 0;
}
