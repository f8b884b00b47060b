/** Installs what is missing: the packages of the lock file, and a browser when tests need one. */
import { execSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix, win32 } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

/** The packages that a lock file names, with their versions; those of other systems left out. */
function packagesOf(lockFile) {
  if (!existsSync(lockFile)) return {};
  const { packages } = JSON.parse(readFileSync(lockFile, 'utf8'));
  const own = Object.entries(packages).filter(([path, { optional }]) => path !== '' && !optional);
  return Object.fromEntries(own.map(([path, { version }]) => [path, version]));
}

/** Runs `npm ci` unless every package of the lock file is installed in its version. */
export function installPackages() {
  const wanted = packagesOf(join(root, 'package-lock.json'));
  const found = packagesOf(join(root, 'node_modules/.package-lock.json'));
  const isThere = (path) => found[path] === wanted[path] && existsSync(join(root, path));
  if (Object.keys(wanted).every(isThere)) return;
  console.log('Installing packages ...');
  // Through a shell, because npm is a batch file on Windows. The flags undo what an outer `npm pack --dry-run` or
  // `npm install --global` passes down, and keep `prepare` from starting another build.
  const flags = '--ignore-scripts --include=dev --no-global --no-dry-run --no-audit --no-fund';
  execSync(`npm ci ${flags} --loglevel=error`, { cwd: root, stdio: 'inherit' });
}

/** The places where Chrome, Chromium or Edge may be installed, most likely first. */
export function browserCandidates(platform, env) {
  if (platform === 'win32') {
    const folders = [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA].filter(Boolean);
    const programs = [
      'Google/Chrome/Application/chrome.exe',
      'Chromium/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
    ];
    return programs.flatMap((program) => folders.map((folder) => win32.join(folder, program)));
  }
  if (platform === 'darwin') {
    const folders = ['/Applications', `${env.HOME}/Applications`];
    return ['Google Chrome', 'Chromium', 'Microsoft Edge'].flatMap((name) =>
      folders.map((folder) => `${folder}/${name}.app/Contents/MacOS/${name}`),
    );
  }
  const folders = [...(env.PATH ?? '').split(':').filter(Boolean), '/usr/bin'];
  return [
    'chromium',
    'chromium-browser',
    'google-chrome',
    'google-chrome-stable',
    'microsoft-edge',
  ].flatMap((name) => folders.map((folder) => posix.join(folder, name)));
}

const systemBrowser = () =>
  browserCandidates(process.platform, process.env).find((path) => existsSync(path));

/**
 * The path of a browser for the tests, or undefined for Playwright's own. If there is none, it installs Debian's
 * Chromium (as root) or else Playwright's.
 */
export async function findBrowser() {
  if (process.env.DRYDOCK_BROWSER) return process.env.DRYDOCK_BROWSER;
  const { chromium } = await import('@playwright/test');
  const hasOwn = () =>
    chromium.launch().then(
      (browser) => browser.close().then(() => true),
      () => false,
    );
  if (await hasOwn()) return undefined;
  if (systemBrowser()) return systemBrowser();
  console.log('Installing Chromium ...');
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const run = (program, ...args) => spawnSync(program, args, { stdio: 'inherit', env });
  if (process.platform === 'linux' && process.getuid() === 0) {
    run('apt-get', 'update', '-qq');
    run('apt-get', 'install', '-y', '-qq', '--no-install-recommends', 'chromium');
    if (systemBrowser()) return systemBrowser();
  }
  run(process.execPath, join(root, 'node_modules/@playwright/test/cli.js'), 'install', 'chromium');
  if (await hasOwn()) return undefined;
  throw new Error(
    'No browser found. Install Chrome, Chromium or Edge, or set DRYDOCK_BROWSER to its path.',
  );
}
