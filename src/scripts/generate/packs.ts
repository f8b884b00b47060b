/**
 * The packs (archives of npm packages) that simulated npm installs from, for the current simulator build and
 * for every released one.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { RELEASES, packsOfRelease, repack } from '../machines/archive.ts';
import { PACKS, currentPacks } from '../packs/paths.ts';
import { writeAtomically } from './write.ts';

const fileOf = (pack: string) => join(PACKS, `${pack}.pack`);
const isMissing = (pack: string) => !existsSync(fileOf(pack));

/**
 * Builds any missing packs (archives of npm packages for simulated nodes), which needs the npm registry. A
 * pack's name ends in its digest, so releases share identical packs.
 */
export function makeMissingPacks(): void {
  if (currentPacks().some(isMissing)) {
    console.error('Packing the packages that simulated npm installs ...');
    const make = join(import.meta.dirname, '../packs/make.ts');
    execFileSync(process.execPath, ['--import', 'tsx', make], {
      cwd: import.meta.dirname,
      stdio: 'inherit',
    });
  }
  const wanted = new Set(currentPacks());
  for (const [name] of RELEASES) {
    const packs = packsOfRelease(name);
    for (const pack of packs) wanted.add(pack);
    if (!packs.some(isMissing)) continue;
    console.error(`Packing the npm packages of release ${name} ...`);
    for (const [pack, bytes] of repack(name)) writeAtomically(fileOf(pack), bytes);
    const lost = packs.filter(isMissing);
    if (lost.length > 0)
      throw new Error(
        `Release ${name} needs ${lost.join(', ')}, which could not be rebuilt identically.`,
      );
  }
  for (const file of readdirSync(PACKS))
    if (file.endsWith('.pack') && !wanted.has(file.slice(0, -'.pack'.length)))
      rmSync(join(PACKS, file), { force: true });
}
