/** Preload links for everything that the page's first render needs (docs/develop/internals.md#startup). */
import { normalizePath, type HtmlTagDescriptor, type Plugin } from 'vite';
import { SOON } from './first-chunks.ts';

/** The fonts of the first render. If they arrive after it, the page is laid out a second time. */
const FONT = /-latin-wght-normal-.*\.woff2$/;

export const preloads: Plugin = {
  name: 'drydock-preloads',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {}, path }) {
      if (path !== '/index.html') return [];
      const tags = new Map<string, HtmlTagDescriptor>();
      const add = (file: string, kind: Record<string, string>) => {
        const attrs = { ...kind, crossorigin: '', href: `./${file}` };
        if (!html.includes(file)) tags.set(file, { tag: 'link', injectTo: 'head', attrs });
      };
      const take = (file: string) => {
        const chunk = bundle[file];
        if (chunk?.type !== 'chunk' || tags.has(file)) return;
        // Chromium ignores its cache of compiled code for a file that it requests as a module.
        const isCached = chunk.name === 'first-page';
        add(file, isCached ? { rel: 'preload', as: 'script' } : { rel: 'modulepreload' });
        for (const css of chunk.viteMetadata?.importedCss ?? []) add(css, { rel: 'stylesheet' });
        for (const next of chunk.imports) take(next);
      };
      for (const chunk of Object.values(bundle)) {
        const source = chunk.type === 'chunk' ? normalizePath(chunk.facadeModuleId ?? '') : '';
        if (SOON.some((name) => source.endsWith(name))) take(chunk.fileName);
      }
      for (const file of Object.keys(bundle))
        if (FONT.test(file)) add(file, { rel: 'preload', as: 'font' });
      return [...tags.values()];
    },
  },
};
