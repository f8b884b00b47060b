/**
 * Archives of released simulator builds, one zip file per release. In each zip file, `machines/` holds the
 * worker scripts. `packing/` holds everything needed to regenerate the release's npm package archives (packs)
 * byte for byte: the pack list, the lock file, and the packing script, bundled with that release's tar and
 * gzip code.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { strFromU8, unzipSync, zipSync } from 'fflate';
import kept from '../../host/older/kept.json' with { type: 'json' };
import { replaceFileSync } from '../../host/node/write-file.ts';
import { packsIn } from '../packs/paths.ts';

export const RELEASES = Object.entries(kept);
/**
 * Names of the packing script and the package list in a release archive. Both are somewhere under `packing/`,
 * which mirrors the folder layout of that release's source tree.
 */
export const PACKER = 'packer.mjs';
export const PACK_LIST = 'packed.json';

const archiveOf = (name: string) => join(import.meta.dirname, 'released', `${name}.zip`);

function read(name: string, isWanted: (path: string) => boolean): [string, Uint8Array][] {
  const bytes = readFileSync(archiveOf(name));
  return Object.entries(unzipSync(bytes, { filter: (file) => isWanted(file.name) }));
}

/** Writes a reproducible archive: the same files always give the same bytes. */
export function writeArchive(name: string, files: ReadonlyMap<string, Uint8Array>): void {
  const sorted = Object.fromEntries([...files].sort(([a], [b]) => (a < b ? -1 : 1)));
  replaceFileSync(archiveOf(name), zipSync(sorted, { level: 9, mtime: new Date(2000, 0, 1) }));
}

/** Writes the files below `prefix` into a folder, and returns their paths. */
export function extract(name: string, prefix: string, folder: string): string[] {
  // Write the worker's entry file last, because its presence marks the release as completely unpacked.
  const isEntry = (path: string) =>
    Number(RELEASES.some(([, { entry }]) => entry === basename(path)));
  return read(name, (path) => path.startsWith(prefix))
    .sort(([a], [b]) => isEntry(a) - isEntry(b))
    .map(([path, bytes]) => {
      replaceFileSync(join(folder, path), bytes);
      return join(folder, path);
    });
}

/** The text of the lock file that a release's packs were made from. */
export const lockOfRelease = (name: string): string =>
  strFromU8(read(name, (path) => basename(path) === 'package-lock.json')[0]![1]);

/** The texts of a release's pack lists. */
export const listsOfRelease = (name: string): readonly string[] =>
  read(name, (path) => basename(path) === PACK_LIST).map(([, bytes]) => strFromU8(bytes));

/**
 * Names of the packs (package archives) that a release's simulated npm installs from; empty if the release
 * had no npm.
 */
export function packsOfRelease(name: string): readonly string[] {
  return listsOfRelease(name).flatMap(packsIn).sort();
}

/**
 * Regenerates a release's npm package archives (packs) and returns them by name. Runs that release's own
 * packing script in a temporary folder, which needs access to the npm registry.
 */
export function repack(name: string): Map<string, Uint8Array> {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-repack-'));
  try {
    const packer = extract(name, 'packing/', folder).find((path) => basename(path) === PACKER)!;
    // Override the flags that an outer `npm install --global` or `npm pack --dry-run` passes down to nested npm
    // commands.
    const env = { ...process.env, npm_config_global: 'false', npm_config_dry_run: 'false' };
    execFileSync(process.execPath, [packer], { env, stdio: ['ignore', 'ignore', 'inherit'] });
    const packs = join(folder, 'packing/public/packs');
    return new Map(
      readdirSync(packs).map((file) => [basename(file, '.pack'), readFileSync(join(packs, file))]),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
