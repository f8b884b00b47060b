/** Publishes the built-in article, and the script and styles that all articles share. */
import type { Plugin } from 'vite';
import { loadCompiler } from './catalogs.ts';
import { buildReader, serveFiles, type Files } from './reader-bundle.ts';

async function articleFiles(root: string, plugins: Plugin[]): Promise<Files> {
  const { heldMessages } = await loadCompiler();
  const define = { HELD_MESSAGES: JSON.stringify(heldMessages('src/ui/embed/figure/texts.ts')) };
  const reader = await buildReader('src/ui/embed/article/main.ts', 'article', plugins, define);
  // Loaded on demand, because the development server may never need it.
  const builtIn = await import('../../src/bin/article/built-in.ts');
  return new Map([...reader, ...builtIn.builtInArticleFiles(root)]);
}

/** List this plugin before the one that writes the third-party notices, which `collectNotices` reports to. */
export const article = (collectNotices: () => Plugin): Plugin => ({
  name: 'drydock-article',
  async generateBundle(_options, bundle) {
    const files = await articleFiles(this.environment.config.root, [collectNotices()]);
    // The fonts are the page's own, and so are in the bundle already.
    for (const [fileName, source] of files)
      if (!(fileName in bundle)) this.emitFile({ type: 'asset', fileName, source });
  },
  configureServer({ middlewares, config }) {
    middlewares.use(serveFiles(/^(how-it-works\.|article\/)/, () => articleFiles(config.root, [])));
  },
});
