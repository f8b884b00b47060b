/**
 * Publishes the labs in the repository's `site-labs` folder next to the page. A lab with an error fails the build.
 */
import { join } from 'node:path';
import { require as requireSource } from 'tsx/cjs/api';
import type { Plugin } from 'vite';
import type * as Collection from '../../labs/format/collection.ts';
import type * as SiteLabFiles from './site-lab-files.ts';

// Loaded at run time, for the reason given in lab-catalog.ts.
const load = (file: string): unknown => requireSource(file, import.meta.url);

/** The files to serve, by their paths relative to the page. */
function servedFiles(root: string): Map<string, string | Uint8Array> {
  const { SITE_LABS } = load('../../labs/format/collection.ts') as typeof Collection;
  const { siteLabFiles } = load('./site-lab-files.ts') as typeof SiteLabFiles;
  const files = [...siteLabFiles(join(root, SITE_LABS))];
  return new Map(files.map(([file, content]) => [`${SITE_LABS}/${file}`, content]));
}

export const siteLabs = (): Plugin => ({
  name: 'drydock-site-labs',
  buildStart() {
    const { command, root } = this.environment.config;
    if (command !== 'build') return;
    for (const [fileName, source] of servedFiles(root))
      this.emitFile({ type: 'asset', fileName, source });
  },
  configureServer({ middlewares, config }) {
    middlewares.use('/site-labs', ({ originalUrl = '' }, response, next) => {
      const content = servedFiles(config.root).get(decodeURI(originalUrl).slice(1));
      if (content === undefined) next();
      else response.end(content);
    });
  },
});
