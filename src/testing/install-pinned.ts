/** Installation of a set of pinned npm packages that aren't dependencies of Drydock itself. */
import { execSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

interface Pinned {
  readonly version: string;
  readonly name?: string;
}

/** The name of the package at this path of a lock file. */
export const nameAt = (path: string, { name }: Pinned) =>
  name ?? path.replace(/^.*node_modules\//, '');

/** Runs npm through a shell, because npm is a batch file on Windows. */
function npm(folder: string, args: string): string {
  return execSync(`npm ${args}`, {
    cwd: folder,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
}

/**
 * The lock file names no registry. Adding each tarball's URL saves npm from requesting the version list of
 * every package, which takes most of its time.
 */
function writeAddresses(folder: string): void {
  const registry = npm(folder, 'config get registry').trim().replace(/\/*$/, '/');
  const file = join(folder, 'package-lock.json');
  const lock = JSON.parse(readFileSync(file, 'utf8')) as { packages: Record<string, Pinned> };
  for (const [path, locked] of Object.entries(lock.packages)) {
    if (path === '') continue;
    const name = nameAt(path, locked);
    const archive = `${name.replace(/^@[^/]+\//, '')}-${locked.version}.tgz`;
    Object.assign(locked, { resolved: `${registry}${name}/-/${archive}` });
  }
  writeFileSync(file, JSON.stringify(lock));
}

/** Installs packages into `folder`, as listed in the lock file in the folder `from`. */
export function installPinned(from: string, folder: string): void {
  for (const file of ['package.json', 'package-lock.json'])
    cpSync(join(from, file), join(folder, file));
  writeAddresses(folder);
  // An outer `npm install --global` or `npm pack --dry-run` passes its flags down to nested npm commands.
  npm(folder, 'ci --ignore-scripts --no-global --no-dry-run --no-audit --no-fund --loglevel=error');
}
