/** `npm start [-- --port N --host ADDRESS]`: installs what is missing, builds, serves the production build. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { installPackages, root } from './install.mjs';

if (process.argv.includes('--help') || process.argv.includes('-h')) {
  console.log(`Usage:  npm start -- [OPTIONS]

Build the page and serve it

Options:
  --host ADDRESS   Address to listen on (default 127.0.0.1)
  --port PORT      Port to listen on (default 4173, or the next free port)`);
  process.exit(0);
}
installPackages();
const vite = join(root, 'node_modules/vite/bin/vite.js');
const built = spawnSync(process.execPath, [vite, 'build', '--logLevel', 'warn'], {
  cwd: root,
  stdio: 'inherit',
});
if (built.status !== 0) process.exit(built.status ?? 1);
const flag = (name) => {
  const at = process.argv.indexOf(name);
  return at < 0 ? undefined : process.argv[at + 1];
};
const port = flag('--port');
const host = flag('--host') ?? '127.0.0.1';
const { preview } = await import('vite');
const server = await preview({
  root,
  preview: { host, port: Number(port ?? 4173), strictPort: port !== undefined },
  logLevel: 'warn',
});
const { local, network } = server.resolvedUrls;
console.log(`Drydock is ready at ${[...network, ...local][0]}`);
