/** `npm run real:test`: installs what is missing, builds the page, runs the browser tests on real engines. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findBrowser } from '../find-browser.ts';
import { root } from '../install.ts';

function run(command: string, ...args: string[]): void {
  const { status } = spawnSync(command, args, { cwd: root, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

if (process.argv.includes('--help') || process.argv.includes('-h')) {
  console.log(`Usage:  npm run real:test -- [OPTIONS]
        npm run real:test -- online [PLAYWRIGHT OPTIONS]

Run the browser tests on real engines (requires root). Installs missing packages.
OPTIONS are passed to the server; see "npm run real -- --help".

"online" tests both levels of --online instead, in a network namespace with no
route out. It needs mmdebstrap, squid, and 10 GB of disk space. Set DRYDOCK_ENGINE
to a folder with another Docker's programs to test that version. Set
DRYDOCK_RELEASE to a checkout of a release, built with "npm run package", to
test an upgrade from it.`);
  process.exit(0);
}
if (process.platform !== 'linux' || process.getuid?.() !== 0) {
  console.error('Real mode requires Linux and root. Run: sudo npm run real:test');
  process.exit(1);
}
const programs = [
  'sbin/dockerd',
  'sbin/nft',
  'sbin/nginx',
  'bin/redis-server',
  'lib/python3/dist-packages/flask',
];
if (!programs.every((path) => existsSync(join('/usr', path)))) {
  run('apt-get', 'update', '-qq');
  const packages = ['docker.io', 'nftables', 'busybox-static', 'curl', 'openssl', 'bubblewrap'];
  packages.push(
    'python3-flask',
    'python3-pip-whl',
    'docker-registry',
    'redis-server',
    'netcat-openbsd',
    'nginx',
  );
  run('apt-get', 'install', '-y', '-qq', '--no-install-recommends', ...packages);
}
// Arguments after `--` go to the backend: npm run real:test -- --driver docker
process.env.DRYDOCK_REAL_FLAGS = process.argv.slice(2).join(' ');
const browser = await findBrowser();
if (browser) process.env.DRYDOCK_BROWSER = browser;
const bin = join(root, 'node_modules/.bin');
run('npm', 'run', '--silent', 'build', '--', '--logLevel', 'error');
const playwright = [join(bin, 'playwright'), 'test', '--config'] as const;
if (process.argv[2] === 'online') {
  const { PREPARED } = await import('../../e2e/real/online/places.ts');
  run('sh', 'e2e/real/online/prepare.sh', PREPARED);
  run('sh', 'tools/real/debian.sh', '13');
  const test = [...playwright, 'e2e/real/online/playwright.config.ts', ...process.argv.slice(3)];
  run('sh', 'e2e/real/online/sandbox.sh', ...test);
} else run(...playwright, 'e2e/real/playwright.config.ts');
