/** Plugins that put the manual into the site, the development server and the single-file page. */
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { manualDocument, manualFiles } from '../manual/render.ts';
import { buildReader, serveFiles } from './reader-bundle.ts';

const ROOT = join(import.meta.dirname, '../..');
const readerOf = (entry: 'site' | 'single', plugins: Plugin[]) =>
  buildReader(`src/ui/kit/reader/${entry}.ts`, 'manual', plugins);

async function siteFiles(plugins: Plugin[]) {
  const files = await readerOf('site', plugins);
  for (const [file, source] of manualFiles(ROOT)) files.set(`manual/${file}`, source);
  return files;
}

/** List this plugin before the one that writes the third-party notices, which `collectNotices` reports to. */
export const manual = (collectNotices: () => Plugin): Plugin => ({
  name: 'drydock-manual',
  async generateBundle(_options, bundle) {
    // The fonts are the page's own, and so are in the bundle already.
    for (const [fileName, source] of await siteFiles([collectNotices()]))
      if (!(fileName in bundle)) this.emitFile({ type: 'asset', fileName, source });
  },
  configureServer({ middlewares }) {
    middlewares.use(serveFiles(/^(manual|assets)\//, () => siteFiles([])));
  },
});

/** Puts the manual into the single-file page, where ui/kit/manual/links.ts finds it. */
export const heldManual = (collectNotices: () => Plugin): Plugin => ({
  name: 'drydock-held-manual',
  transformIndexHtml: {
    order: 'pre',
    async handler() {
      const files = await readerOf('single', [collectNotices()]);
      const [script, style] = ['js', 'css'].map((type) => files.get(`manual/reader.${type}`));
      const text = manualDocument(ROOT, String(script), String(style));
      // Escape every tag, or the browser and later build steps would take the manual's tags for the page's.
      const children = JSON.stringify(text).replaceAll('<', '\\u003c');
      const attrs = { type: 'application/json', id: 'held-manual' };
      return [{ tag: 'script', attrs, children, injectTo: 'body' }];
    },
  },
});
