/**
 * Publishes the labs in the repository's `site-labs` folder next to the page. A lab with an error fails the build.
 */
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { SITE_LABS } from '../../src/labs/format/collection.ts';

/** The files to serve, by their paths relative to the page. */
async function servedFiles(root: string): Promise<Map<string, string | Uint8Array>> {
  const { siteLabFiles } = await import('./site-lab-files.ts');
  const files = [...siteLabFiles(join(root, SITE_LABS))];
  return new Map(files.map(([file, content]) => [`${SITE_LABS}/${file}`, content]));
}

export const siteLabs = (): Plugin => ({
  name: 'drydock-site-labs',
  async buildStart() {
    const { command, root } = this.environment.config;
    if (command !== 'build') return;
    for (const [fileName, source] of await servedFiles(root))
      this.emitFile({ type: 'asset', fileName, source });
  },
  configureServer({ middlewares, config }) {
    middlewares.use('/site-labs', ({ originalUrl = '' }, response, next) => {
      servedFiles(config.root)
        .then((files) => files.get(decodeURI(originalUrl).slice(1)))
        .then((content) => (content === undefined ? next() : response.end(content)), next);
    });
  },
});
