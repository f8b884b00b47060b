/** Real programs from conda-forge and Debian, unpacked into a temporary folder that later runs reuse. */
import { execFileSync, type ExecFileSyncOptions } from 'node:child_process';
import { existsSync, globSync, mkdirSync, renameSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aptOptions } from '../debian-index.ts';

const FOLDER = join(tmpdir(), 'drydock-real-programs');

export const run = (program: string, args: readonly string[], options: ExecFileSyncOptions = {}) =>
  execFileSync(program, args, { stdio: 'pipe', maxBuffer: 2 ** 28, ...options }).toString();

/** Returns the folder that has the package's `bin`. */
export function fromConda(name: string, version: string): string {
  const prefix = join(FOLDER, `${name}-${version}`);
  const create = ['create', '-qy', '--no-pyc', '-c', 'conda-forge', '-p', prefix];
  if (!existsSync(`${prefix}/bin`)) run('micromamba', [...create, `${name}=${version}`]);
  return prefix;
}

/** Returns the root of a file tree with the packages and their dependencies. No install script runs. */
export function fromDebian(release: string, packages: readonly string[]): string {
  const folder = join(FOLDER, release);
  if (existsSync(`${folder}/root`)) return `${folder}/root`;
  mkdirSync(`${folder}/archives/partial`, { recursive: true });
  const download = ['install', '-y', '--download-only', '--no-install-recommends'];
  run('apt-get', [...aptOptions(folder, release), ...download, ...packages]);
  for (const file of globSync(`${folder}/archives/*.deb`))
    run('dpkg-deb', ['-x', file, `${folder}/unpacking`]);
  renameSync(`${folder}/unpacking`, `${folder}/root`);
  return `${folder}/root`;
}
