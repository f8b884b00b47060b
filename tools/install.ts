/** Runs `npm ci` if the dependencies are missing or out of date. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '..');

/** Without these flags, the result would depend on NODE_ENV, and on an outer `npm pack` or `npm install -g`. */
export const NPM_CI =
  'npm ci --ignore-scripts --include=dev --include=optional --no-global --no-dry-run --no-audit --no-fund --loglevel=error';

export interface Locked {
  readonly version: string;
  readonly optional?: boolean;
  readonly os?: readonly string[];
  readonly cpu?: readonly string[];
  readonly libc?: readonly string[];
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

function packagesIn(lockFile: string): Record<string, Locked> {
  try {
    return JSON.parse(readFileSync(lockFile, 'utf8')).packages;
  } catch {
    // An interrupted installation has no record, or half of one.
    return {};
  }
}

function thisPlatform(): Readonly<Record<'os' | 'cpu' | 'libc', string>> {
  const maps = '/proc/self/maps';
  const isMusl = existsSync(maps) && readFileSync(maps, 'utf8').includes('ld-musl');
  return { os: process.platform, cpu: process.arch, libc: isMusl ? 'musl' : 'glibc' };
}

/**
 * The packages that `folder` doesn't have at the version in `lockFile`. Native packages count too: a lock file
 * calls them optional, so npm on an old Node skips them without an error.
 */
export function missingPackages(lockFile: string, folder: string, here = thisPlatform()): string[] {
  const locked = packagesIn(lockFile);
  const found = packagesIn(join(folder, 'node_modules/.package-lock.json'));
  const isNative = ({ os, cpu, libc = [here.libc] }: Partial<Locked> = {}) =>
    os?.includes(here.os) && cpu?.includes(here.cpu) && libc.includes(here.libc);
  return Object.entries(locked)
    .filter(([path, { optional }]) => path !== '' && !optional)
    .flatMap(([path, { optionalDependencies = {} }]) => [
      path,
      ...Object.keys(optionalDependencies)
        .map((name) => `node_modules/${name}`)
        .filter((each) => isNative(locked[each])),
    ])
    .filter(
      (path) =>
        found[path]?.version !== locked[path]!.version ||
        !existsSync(join(folder, path, 'package.json')),
    );
}

export function installPackages(): void {
  const missing = () => missingPackages(join(root, 'package-lock.json'), root);
  if (missing().length === 0) return;
  // Standard output belongs to the program that runs next.
  console.error('Installing packages ...');
  const { status } = spawnSync(NPM_CI, {
    cwd: root,
    shell: true,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  if (status === 0 && missing().length === 0) return;
  if (status === 0) console.error(`npm left out ${missing()[0]}.`);
  console.error('The dependencies could not be installed.');
  process.exit(1);
}
