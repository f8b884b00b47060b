/** The test page, built from the current sources and served on loopback. */
import { EventEmitter, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { build, preview, type Plugin, type PluginOption } from 'vite';
import { serveReleases } from '../../src/host/node/serve-releases.ts';
import { BROWSER_TARGET } from '../build/browsers.ts';
import type { Report } from './page.ts';

export interface Site {
  /** A short URL that leads to the saved run's link, which may itself be too long for a command line. */
  readonly url: string;
  readonly nextReport: () => Promise<Report>;
  readonly close: () => Promise<void>;
}

/**
 * Builds and serves a test site for a saved run. `link` is the run's URL fragment (`#run=...`), and
 * `buildName` is the name of the current simulator build. `workerPlugins` are those of the real site.
 */
export async function serveLink(
  link: string,
  buildName: string,
  outDir: string,
  workerPlugins: () => PluginOption[],
): Promise<Site> {
  const config = {
    root: import.meta.dirname,
    publicDir: join(import.meta.dirname, '../../public'),
    configFile: false,
    logLevel: 'error',
    base: './',
  } as const;
  await build({
    ...config,
    define: { DRYDOCK_SIMULATOR_BUILD: JSON.stringify(buildName) },
    worker: { format: 'es', plugins: workerPlugins },
    build: { outDir, target: BROWSER_TARGET },
  });
  const target = JSON.stringify(`./${link}`);
  writeFileSync(join(outDir, 'open.html'), `<script>location.replace(${target})</script>`);

  const reports = new EventEmitter();
  const receive: Plugin = {
    name: 'drydock-report',
    configurePreviewServer({ middlewares }) {
      middlewares.use(serveReleases);
      middlewares.use('/report', (request, response) => {
        void json(request)
          .catch((error: unknown) => ({ error: String(error) }))
          .then((report) => response.end(() => reports.emit('report', report)));
      });
    },
  };
  const server = await preview({
    ...config,
    plugins: [receive],
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0 },
  });
  return {
    url: `${server.resolvedUrls!.local[0]!}open.html`,
    nextReport: async () => (await once(reports, 'report'))[0] as Report,
    close: () => server.close(),
  };
}
