/** Fast installation from a lock file, for the packs and for the test rigs' own packages. */
import { execSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NPM_CI } from './install.ts';

export const nameAt = (path: string, { name }: { readonly name?: string }): string =>
  name ?? path.replace(/^.*node_modules\//, '');

/** Runs npm through a shell, because npm is a batch file on Windows. A thrown error includes npm's message. */
const run = (cwd: string, line: string) => execSync(line, { cwd, encoding: 'utf8', stdio: 'pipe' });

/** Without tarball URLs, npm spends most of an installation requesting every package's version list. */
function withUrls(text: string, registry: string): string {
  const lock = JSON.parse(text) as {
    packages: Record<string, { name?: string; version: string; resolved?: string }>;
  };
  for (const [path, locked] of Object.entries(lock.packages)) {
    if (path === '') continue;
    const name = nameAt(path, locked);
    locked.resolved = `${registry}/${name}/-/${name.replace(/^@[^/]+\//, '')}-${locked.version}.tgz`;
  }
  return JSON.stringify(lock);
}

export function installLocked(
  folder: string,
  lock: string,
  { flags = '', isComplete = (): boolean => true } = {},
): void {
  const install = (text: string, more: string) => {
    writeFileSync(join(folder, 'package-lock.json'), text);
    run(folder, `${NPM_CI} ${flags} ${more}`);
  };
  try {
    const registry = run(folder, 'npm config get registry').trim().replace(/\/+$/, '');
    install(withUrls(lock, registry), '--fetch-retry-mintimeout=200 --fetch-retry-maxtimeout=500');
    if (isComplete()) return;
  } catch {
    // npm refuses to print a URL that contains a password or a UUID, and some mirrors keep tarballs under other
    // paths. The plain installation handles both, and reports any other error.
  }
  install(lock, '');
}

export function installPinned(
  from: string,
  folder: string,
  options?: Parameters<typeof installLocked>[2],
): void {
  for (const file of ['package.json', '.npmrc'])
    if (existsSync(join(from, file))) cpSync(join(from, file), join(folder, file));
  installLocked(folder, readFileSync(join(from, 'package-lock.json'), 'utf8'), options);
}
