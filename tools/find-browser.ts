/** Finds a browser for tests and benchmarks, and installs one if there is none. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { posix, win32 } from 'node:path';
import { tool } from './run-tool.ts';

/** The places where Chrome, Chromium or Edge may be installed, most likely first. */
export function browserCandidates(platform: string, env: NodeJS.ProcessEnv): string[] {
  if (platform === 'win32') {
    const folders = [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA].filter(
      (folder) => folder !== undefined,
    );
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
    // Prefer the headless shell: it has no browser window to draw, so each test starts faster.
    'chromium-headless-shell',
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
 * Returns the path of a browser for the tests, or undefined to use Playwright's own. If no browser is installed,
 * installs Debian's Chromium when running as root, or else Playwright's.
 */
export async function findBrowser(): Promise<string | undefined> {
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
  const run = (program: string, ...args: string[]) =>
    spawnSync(program, args, { stdio: 'inherit', env });
  if (process.platform === 'linux' && process.getuid?.() === 0) {
    run('apt-get', 'update', '-qq');
    run('apt-get', 'install', '-y', '-qq', '--no-install-recommends', 'chromium-headless-shell');
    if (systemBrowser()) return systemBrowser();
  }
  run(process.execPath, ...tool('playwright', 'install', 'chromium'));
  if (await hasOwn()) return undefined;
  throw new Error(
    'No browser found. Install Chrome, Chromium or Edge, or set DRYDOCK_BROWSER to its path.',
  );
}
