/** Installs the dependencies if they are missing. Plain JavaScript, because it runs before tsx is installed. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installPinned } from '../testing/install-pinned.mjs';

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
  // Install in another folder, because the lock file is rewritten there with the registry's URLs.
  const folder = join(root, '.cache/install');
  mkdirSync(folder, { recursive: true });
  try {
    installPinned(root, folder);
  } catch (error) {
    console.error(`${error.stderr ?? error}\nThe dependencies could not be installed.`);
    process.exit(1);
  }
  const [installed, target] = [folder, root].map((each) => join(each, 'node_modules'));
  // Move the contents, because `node_modules` may be a mount point.
  mkdirSync(target, { recursive: true });
  for (const name of readdirSync(target)) rmSync(join(target, name), { recursive: true });
  for (const name of readdirSync(installed)) move(join(installed, name), join(target, name));
  rmSync(folder, { recursive: true });
}

function move(from, to) {
  try {
    renameSync(from, to);
  } catch {
    cpSync(from, to, { recursive: true, verbatimSymlinks: true });
  }
}
