/**
 * The archives in `releases/packing/`. Each holds everything needed to regenerate a release's npm package archives
 * (packs) byte for byte: the pack list, the lock file, and the packing script, bundled with that release's tar and
 * gzip code.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { Archives } from '../../src/host/node/archives.ts';
import { RELEASES } from '../../src/host/node/releases.ts';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { packsIn } from '../packs/paths.ts';

/** Names of the packing script and the package list. An archive has the folders of its release's source tree. */
export const PACKER = 'packer.mjs';
export const PACK_LIST = 'packed.json';

const archives = new Archives(RELEASES, 'packing');

const pathsNamed = (name: string, file: string) =>
  archives.paths(name).filter((path) => basename(path) === file);

const textsNamed = (name: string, file: string) =>
  pathsNamed(name, file).map((path) => String(archives.file(name, path)));

/** The text of the lock file that a release's packs were made from. */
export const lockOfRelease = (name: string): string => textsNamed(name, 'package-lock.json')[0]!;

/** The texts of a release's pack lists. */
export const listsOfRelease = (name: string): readonly string[] => textsNamed(name, PACK_LIST);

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
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-repack-'));
  for (const path of archives.paths(name))
    replaceFileSync(join(folder.path, path), archives.file(name, path)!);
  const packer = join(folder.path, pathsNamed(name, PACKER)[0]!);
  // Override the flags that an outer `npm install --global` or `npm pack --dry-run` passes down to nested npm
  // commands.
  const env = { ...process.env, npm_config_global: 'false', npm_config_dry_run: 'false' };
  execFileSync(process.execPath, [packer], { env, stdio: ['ignore', 'ignore', 'inherit'] });
  const packs = join(folder.path, 'public/packs');
  return new Map(
    readdirSync(packs).map((file) => [basename(file, '.pack'), readFileSync(join(packs, file))]),
  );
}
