/** `npm run real:test`: installs what is missing, builds the page, runs the browser tests on real engines. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { installPackages, root } from './install.mjs';

function run(command, ...args) {
  const { status } = spawnSync(command, args, { cwd: root, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

if (process.argv.includes('--help') || process.argv.includes('-h')) {
  console.log(`Usage:  npm run real:test -- [OPTIONS]

Run the browser tests on real engines (requires root). Installs missing packages.
OPTIONS are passed to the server; see "npm run real -- --help".`);
  process.exit(0);
}
if (process.platform !== 'linux' || process.getuid() !== 0) {
  console.error('Real mode requires Linux and root. Run: sudo npm run real:test');
  process.exit(1);
}
installPackages();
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
(await import('tsx/esm/api')).register();
const { findBrowser } = await import('../testing/find-browser.ts');
const browser = await findBrowser();
if (browser) process.env.DRYDOCK_BROWSER = browser;
const bin = join(root, 'node_modules/.bin');
run(join(bin, 'vite'), 'build', '--logLevel', 'error');
run(join(bin, 'playwright'), 'test', '--config', 'e2e/real/playwright.config.ts');
