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
 * Adds each package's tarball URL to the lock file, which has none. Without the URLs, npm spends most of the
 * install requesting every package's version list.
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
  // Pass `--no-global` and `--no-dry-run`, because this command would inherit those settings from an outer
  // `npm install --global` or `npm pack --dry-run`. Without `--include=dev`, the result depends on NODE_ENV.
  npm(
    folder,
    'ci --include=dev --ignore-scripts --no-global --no-dry-run --no-audit --no-fund --loglevel=error',
  );
}
