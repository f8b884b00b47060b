/** Plugins that supply the packs. A build or a server works without those that can't be made. */
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin, PreviewServer, ViteDevServer } from 'vite';
import { allPacks, makeMissingPacks } from '../generate/packs.ts';
import { PACKS, fileOf, isMissing } from '../packs/paths.ts';
import { LEFT_OUT, packServer, type MakePacks } from '../packs/serve.ts';

/** Copies new packs into a built site, which explains any that are still missing. */
function updateSite(site: string): void {
  const all = allPacks();
  for (const pack of all.filter((each) => !isMissing(each)))
    cpSync(fileOf(pack), join(site, 'packs', `${pack}.pack`), { force: false });
  if (all.some(isMissing)) writeFileSync(join(site, LEFT_OUT.file), LEFT_OUT.text);
  else rmSync(join(site, LEFT_OUT.file), { force: true });
}

function serve({ middlewares, httpServer }: PreviewServer | ViteDevServer, make: MakePacks): void {
  const { start, handle } = packServer(PACKS, allPacks(), make);
  middlewares.use(handle);
  httpServer?.once('listening', () => setImmediate(() => start()));
}

/** Makes the packs before a build, or behind the development server. `npm start` sets DRYDOCK_PACKS_LATER. */
export const packs: Plugin = {
  name: 'drydock-packs',
  apply: (_config, { mode }) => mode !== 'test',
  async config(_config, { command }) {
    if (command === 'build' && !process.env['DRYDOCK_PACKS_LATER']) await makeMissingPacks();
  },
  writeBundle: ({ dir }) => updateSite(dir!),
  configureServer: (server) => serve(server, makeMissingPacks),
};

/** Makes the packs behind the server of a built site. */
export const latePacks = (site: string): Plugin => ({
  name: 'drydock-late-packs',
  configurePreviewServer: (server) =>
    serve(server, (wanted) => makeMissingPacks(wanted).then(() => updateSite(site))),
});
