/** `npm start [-- --port N --host ADDRESS]`: installs what is missing, builds what has changed, and serves the page. */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { installPackages, root } from './install.mjs';

const USAGE = `Usage:  npm start -- [OPTIONS]

Build the page and serve it

Options:
  --host ADDRESS   Address to listen on (default 127.0.0.1)
  --port PORT      Port to listen on (default 4173, or the next free port)`;

function readOptions() {
  try {
    return parseArgs({
      options: {
        host: { type: 'string', default: '127.0.0.1' },
        port: { type: 'string' },
        help: { type: 'boolean', short: 'h' },
      },
    }).values;
  } catch (error) {
    console.error(`${error.message}\n\n${USAGE}`);
    return process.exit(2);
  }
}

const { host, port, help } = readOptions();
if (help) {
  console.log(USAGE);
  process.exit(0);
}
installPackages();
// Import Vite first, because every import is slower once tsx is registered.
const { preview } = await import('vite');
await import('../host/node/load-typescript.mjs');
const { buildPage } = await import('../backend/page-build.ts');
const { startPage } = await import('../backend/page-port.ts');
const { keepAssets } = await import('./build/keep-assets.ts');
const { latePacks } = await import('./build/packs.ts');
const site = join(root, 'dist');

async function listen(at, headers) {
  const { httpServer } = await preview({
    root,
    // The configuration takes seconds to load, and only the build needs it.
    configFile: false,
    plugins: [keepAssets, releases, latePacks(site)],
    preview: { host, port: at, strictPort: true, headers },
    logLevel: 'warn',
  });
  return httpServer.address().port;
}

const { releases } = await import('./build/releases.ts');
try {
  process.env.DRYDOCK_PACKS_LATER = '1';
  buildPage(root);
  const { isServing } = await startPage({ root: site, host, port, listen });
  if (!isServing) process.exit(0);
} catch (error) {
  console.error(error.message);
  process.exit(1);
}
