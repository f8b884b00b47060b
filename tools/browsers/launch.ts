/**
 * Browser discovery and startup. No WebDriver is needed, because the test page posts its own result to the
 * server.
 */
import { spawn } from 'node:child_process';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from '@playwright/test';
import { browserCandidates } from '../find-browser.ts';

export interface Browser {
  /** The command line without the URL; undefined if the browser is not installed. */
  readonly command: (profile: string) => readonly string[] | undefined;
  /** The Debian packages that provide the browser. */
  readonly packages: string;
  /** The time zone in which the browser is started; it must not affect the run. */
  readonly timeZone: string;
}

const firstFile = (...paths: (string | undefined)[]) =>
  paths.find((path) => path !== undefined && existsSync(path));
const onPath = (name: string) =>
  firstFile(...(process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, name)));

function chromiumCommand(profile: string): string[] | undefined {
  const program = firstFile(
    process.env['DRYDOCK_BROWSER'],
    ...browserCandidates(process.platform, process.env),
    chromium.executablePath(),
  );
  if (program === undefined) return undefined;
  return [
    program,
    `--user-data-dir=${profile}`,
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    // Without a debugging port, headless Chromium may exit as soon as the page has loaded.
    '--headless',
    '--remote-debugging-port=0',
    '--disable-background-networking',
    // Use the same flags as Playwright, because containers often support no browser sandbox and have little shared
    // memory.
    '--no-sandbox',
    '--disable-dev-shm-usage',
    '--no-first-run',
  ];
}

function firefoxCommand(profile: string): string[] | undefined {
  const onMac = '/Applications/Firefox.app/Contents/MacOS/firefox';
  const program = firstFile(onPath('firefox-esr'), onPath('firefox'), onMac);
  if (program === undefined) return undefined;
  // Disable DNS, because Firefox with a new profile would contact Mozilla's servers.
  writeFileSync(join(profile, 'user.js'), 'user_pref("network.dns.disabled", true);\n');
  return [program, '--headless', '--no-remote', '--profile', profile];
}

function webkitCommand(): string[] | undefined {
  const libraries = existsSync('/usr/lib') ? readdirSync('/usr/lib') : [];
  const folders = ['/usr/libexec', ...libraries.map((name) => `/usr/lib/${name}`)];
  const program = firstFile(
    ...folders.flatMap((folder) =>
      ['4.1', '4.0'].map((api) => `${folder}/webkit2gtk-${api}/MiniBrowser`),
    ),
  );
  if (program === undefined) return undefined;
  // WebKitGTK has no headless mode.
  const xvfb = onPath('xvfb-run');
  if (xvfb !== undefined) return [xvfb, '--auto-servernum', program];
  return process.env['DISPLAY'] || process.env['WAYLAND_DISPLAY'] ? [program] : undefined;
}

export const BROWSERS: ReadonlyMap<string, Browser> = new Map([
  ['chromium', { command: chromiumCommand, packages: 'chromium', timeZone: 'America/New_York' }],
  ['firefox', { command: firefoxCommand, packages: 'firefox-esr', timeZone: 'Asia/Kathmandu' }],
  [
    'webkit',
    { command: webkitCommand, packages: 'webkit2gtk-driver xvfb', timeZone: 'Pacific/Auckland' },
  ],
]);

export interface Launched {
  /** Resolves with the tail of the browser's stderr when it exits. */
  readonly exited: Promise<string>;
  readonly stop: () => Promise<void>;
}

export function launch(command: readonly string[], profile: string, timeZone: string): Launched {
  const hasGroups = process.platform !== 'win32';
  const child = spawn(command[0]!, command.slice(1), {
    detached: hasGroups,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, HOME: profile, TMPDIR: profile, TZ: timeZone },
  });
  let log = '';
  child.stderr.on('data', (data: Buffer) => (log = `${log}${String(data)}`.slice(-2000)));
  const exited = new Promise<string>((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('exit', () => resolve(log));
  });
  const kill = () => {
    try {
      if (child.pid !== undefined) process.kill(hasGroups ? -child.pid : child.pid);
    } catch {
      // The browser has already exited.
    }
  };
  // Kill the browser on exit: it has its own process group, so Ctrl-C does not reach it.
  process.prependOnceListener('exit', kill);
  const stop = async () => {
    process.off('exit', kill);
    kill();
    await exited;
    child.stderr.destroy();
  };
  return { exited, stop };
}
