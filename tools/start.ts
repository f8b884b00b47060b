/** `npm start [-- --port N --host ADDRESS]`: builds what has changed, and serves the page. */
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { preview } from 'vite';
import { buildPage } from '../src/backend/page-build.ts';
import { startPage } from '../src/backend/page-port.ts';
import { parseCommandLine } from './usage.ts';
import { keepAssets } from './build/keep-assets.ts';
import { latePacks } from './build/packs.ts';
import { root } from './install.ts';

const USAGE = `Usage:  npm start -- [OPTIONS]

Build the page and serve it

Options:
  --host ADDRESS   Address to listen on (default 127.0.0.1)
  --port PORT      Port to listen on (default 4173, or the next free port)`;

const { host, port } = parseCommandLine(USAGE, {
  options: { host: { type: 'string', default: '127.0.0.1' }, port: { type: 'string' } },
}).values;
const site = join(root, 'dist');

async function listen(at: number, headers: Record<string, string>) {
  const { httpServer } = await preview({
    root,
    // The configuration takes seconds to load, and only the build needs it.
    configFile: false,
    plugins: [keepAssets, releases, latePacks(site)],
    preview: { host, port: at, strictPort: true, headers },
    logLevel: 'warn',
  });
  return (httpServer.address() as AddressInfo).port;
}

const { releases } = await import('./build/releases.ts');
try {
  process.env.DRYDOCK_PACKS_LATER = '1';
  buildPage(root);
  const { isServing } = await startPage({ root: site, host, port, listen });
  if (!isServing) process.exit(0);
} catch (error) {
  console.error((error as Error).message);
  process.exit(1);
}
