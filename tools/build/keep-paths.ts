/**
 * Vite plugin for Node.js bundles. It rewrites paths so that a bundled program still finds the files next to
 * its source, and runs the built versions of the scripts that it starts.
 */
import { basename, join, relative } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const ROOT = join(import.meta.dirname, '../..');
const SCRIPT = /new URL\('([^']+\.(?:ts|mjs))', import\.meta\.url\)/g;

export const nameOf = (file: string) => basename(file, '.ts');

/**
 * Creates the plugin that rewrites `import.meta.url` paths. `started` lists the scripts that are launched
 * through `new URL(...)`, such as workers; `folder` is the bundle's directory.
 */
export const keepPaths = (started: readonly string[], folder: string): Plugin => ({
  name: 'drydock-keep-places',
  enforce: 'pre',
  transform: {
    filter: { id: /\/(src|tools|workers)\/.*\.(ts|mjs)$/, code: 'import.meta.url' },
    handler(code, id) {
      const told = code
        .replace(SCRIPT, (_all, path: string) => {
          const script = normalizePath(relative(ROOT, join(id, '..', path)));
          if (!started.includes(script))
            this.error(`${relative(ROOT, id)} starts ${script}, which is not built`);
          return `new URL('./${nameOf(script)}.js', BUILT_FILE)`;
        })
        // A worker that starts more workers from its own file must use the built file.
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
