/** For bundles that run in Node: a program still finds the files that lie beside its source, and starts built ones. */
import { basename, join, relative } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const ROOT = join(import.meta.dirname, '../../..');
/** All that it does is to make a thread able to load TypeScript. */
const READIES = { from: 'src/host/node/thread.mjs', to: 'src/host/node/thread-entry.ts' };
const SCRIPT = /new URL\('([^']+\.(?:ts|mjs))', import\.meta\.url\)/g;

export const nameOf = (file: string) => basename(file, '.ts');

/** `started`: files that are started by their address, for a bundle in `folder`. */
export const keepPaths = (started: readonly string[], folder: string): Plugin => ({
  name: 'drydock-keep-places',
  enforce: 'pre',
  transform: {
    filter: { id: /\/(src|workers)\/.*\.(ts|mjs)$/, code: 'import.meta.url' },
    handler(code, id) {
      const told = code
        .replace(SCRIPT, (_all, path: string) => {
          const named = normalizePath(relative(ROOT, join(id, '..', path)));
          const script = named === READIES.from ? READIES.to : named;
          if (!started.includes(script))
            this.error(`${relative(ROOT, id)} starts ${script}, which is not built`);
          return `new URL('./${nameOf(script)}.js', BUILT_FILE)`;
        })
        // A worker that starts others like itself.
        .replaceAll('new Worker(import.meta.url', 'new Worker(BUILT_FILE')
        .replaceAll(
          'import.meta.url',
          `new URL('${normalizePath(relative(folder, id))}', BUILT_FILE).href`,
        )
        .replaceAll('BUILT_FILE', 'import.meta.url');
      return { code: told, map: null };
    },
  },
});
