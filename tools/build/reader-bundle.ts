/** The script and styles of static pages: the manual and articles. */
import { join } from 'node:path';
import { lookup } from 'mrmime';
import { build, type Connect, type Plugin, type Rolldown } from 'vite';
import { BROWSER_TARGET } from './browsers.ts';
import { noSymbolFonts } from './no-symbol-fonts.ts';

const ROOT = join(import.meta.dirname, '../..');

export type Files = Map<string, string | Uint8Array>;

/**
 * Bundles `entry` into `FOLDER/reader.js` and `reader.css`. The build is separate so that it can't change the
 * page's chunks. The script is a classic one, which sets the theme before the first paint.
 */
export async function buildReader(
  entry: string,
  folder: string,
  plugins: Plugin[],
  define: Readonly<Record<string, string>> = {},
): Promise<Files> {
  const result = await build({
    root: ROOT,
    base: './',
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [noSymbolFonts, ...plugins],
    define,
    build: {
      write: false,
      target: BROWSER_TARGET,
      assetsInlineLimit: 0,
      cssCodeSplit: false,
      modulePreload: false,
      rolldownOptions: {
        checks: { pluginTimings: false },
        input: join(ROOT, entry),
        output: {
          format: 'iife',
          entryFileNames: `${folder}/reader.js`,
          assetFileNames: ({ names }) =>
            names[0]?.endsWith('.css') ? `${folder}/reader.css` : 'assets/[name]-[hash][extname]',
        },
      },
    },
  });
  const [{ output }] = [result].flat() as [Rolldown.RolldownOutput];
  return new Map(output.map((file) => [file.fileName, 'code' in file ? file.code : file.source]));
}

/** Serves the files whose paths match. They are made again for each page, so that a reload shows an edit. */
export function serveFiles(paths: RegExp, make: () => Promise<Files>): Connect.NextHandleFunction {
  let files: Promise<Files> | undefined;
  return ({ url = '' }, response, next) => {
    const file = url.slice(1).split('?')[0]!.replace(/\/$/, '/index.html');
    if (!paths.test(file)) return next();
    if (!files || file.endsWith('.html')) files = make();
    files.then((all) => {
      if (!all.has(file)) return response.writeHead(404).end('Not found');
      return response.setHeader('Content-Type', lookup(file)!).end(all.get(file));
    }, next);
  };
}
