/** `npm start [-- --port N --host ADDRESS]`: installs what is missing, builds what has changed, and serves the page. */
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
// Import Vite first, because every import is slower once tsx is registered.
const { preview } = await import('vite');
await import('../host/node/load-typescript.mjs');
const { buildPage } = await import('../backend/page-build.ts');
const { keepAssets } = await import('./build/keep-assets.ts');
const { latePacks } = await import('./build/packs.ts');
const flag = (name) => {
  const at = process.argv.indexOf(name);
  return at < 0 ? undefined : process.argv[at + 1];
};
const port = flag('--port');
const host = flag('--host') ?? '127.0.0.1';
try {
  process.env.DRYDOCK_PACKS_LATER = '1';
  buildPage(root);
  const server = await preview({
    root,
    // The configuration takes seconds to load, and only the build needs it.
    configFile: false,
    plugins: [keepAssets, latePacks(join(root, 'dist'))],
    preview: { host, port: Number(port ?? 4173), strictPort: port !== undefined },
    logLevel: 'warn',
  });
  const { local, network } = server.resolvedUrls;
  console.log(`Drydock is ready at ${[...network, ...local][0]}`);
} catch (error) {
  console.error(error.message);
  process.exit(1);
}
