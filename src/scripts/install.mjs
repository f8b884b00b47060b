/** Installs the dependencies if they are missing. Plain JavaScript, because it runs before tsx is installed. */
import { execSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

/** The packages in a lock file, with their versions, except those for other platforms. */
function packagesOf(lockFile) {
  if (!existsSync(lockFile)) return {};
  const { packages } = JSON.parse(readFileSync(lockFile, 'utf8'));
  const own = Object.entries(packages).filter(([path, { optional }]) => path !== '' && !optional);
  return Object.fromEntries(own.map(([path, { version }]) => [path, version]));
}

/** Runs `npm ci` unless every package in the lock file is installed at its locked version. */
export function installPackages() {
  const wanted = packagesOf(join(root, 'package-lock.json'));
  const found = packagesOf(join(root, 'node_modules/.package-lock.json'));
  const isThere = (path) => found[path] === wanted[path] && existsSync(join(root, path));
  if (Object.keys(wanted).every(isThere)) return;
  console.log('Installing packages ...');
  // Run npm through a shell, because it is a batch file on Windows. The flags undo what an outer `npm pack
  // --dry-run` or `npm install --global` passes down, and keep `prepare` from starting another build.
  const flags = '--ignore-scripts --include=dev --no-global --no-dry-run --no-audit --no-fund';
  execSync(`npm ci ${flags} --loglevel=error`, { cwd: root, stdio: 'inherit' });
}
