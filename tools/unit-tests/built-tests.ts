/**
 * Prebuilt unit tests, for `npm test`. Vitest transforms each file on first
 * import and routes every use of an import through a getter, which costs a third of the total test time.
 * Prebuilding avoids that: each file becomes a native Node module under its original name, and Vitest transforms
 * only a one-line stub that imports the built test.
 */
import { existsSync, globSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, normalizePath, transformWithOxc, type Plugin } from 'vite';
import { ISOLATED_TESTS, UNIT_TESTS } from './kinds.ts';

const ROOT = join(import.meta.dirname, '../..');
const FOLDER = join(ROOT, '.cache/built-tests');

/** Rewrites `import.meta` paths, so that a built module still finds the files next to its source. */
const keepSources: Plugin = {
  name: 'drydock-keep-sources',
  enforce: 'pre',
  transform: {
    filter: { id: /\/(src|tools|workers)\/.*\.(tsx?|mjs)$/, code: 'import.meta.' },
    async handler(source, id) {
      const define = {
        'import.meta.url': JSON.stringify(pathToFileURL(id).href),
        'import.meta.dirname': JSON.stringify(dirname(id)),
      };
      const { code } = await transformWithOxc(source, id, { define });
      return { code, map: null };
    },
  },
};

interface Options {
  /**
   * The test setup file. It runs before each test file and must share the same module instances with that
   * file.
   */
  readonly setup: string;
  /** Identifies this run of `npm test`. */
  readonly run: string;
  readonly define: Readonly<Record<string, string>>;
}

export function builtTests(options: Options): Plugin {
  const { setup } = options;
  const tests = globSync(UNIT_TESTS, { cwd: ROOT, exclude: [ISOLATED_TESTS] });
  const idOf = (file: string) => normalizePath(join(ROOT, file));
  const entries = new Set([setup, ...tests].map(idOf));
  let built: Promise<unknown> | undefined;
  return {
    name: 'drydock-built-tests',
    enforce: 'pre',
    async load(id) {
      if (!entries.has(id)) return undefined;
      await (built ??= buildOnce([...entries], options));
      const file = join(FOLDER, relative(ROOT, id).replace(/\.tsx?$/, '.js'));
      // The setup file must rerun for each test file in a worker, so its URL gets a random query. The modules
      // that it imports are still loaded only once.
      const again = id === idOf(setup) ? " + '?' + crypto.randomUUID()" : '';
      return `await import(/* @vite-ignore */ ${JSON.stringify(pathToFileURL(file).href)}${again});`;
    },
  };
}

/** Matches the prebuilt test files, which Node must load directly, without Vitest transforming them. */
export const BUILT_FILES = /\/\.cache\/built-tests\//;

/** The steps of one run share a build. A new build empties the folder, with its stamp. */
async function buildOnce(input: string[], options: Options): Promise<void> {
  const stamp = join(FOLDER, options.run);
  if (existsSync(stamp)) return;
  await buildAll(input, options);
  writeFileSync(stamp, '');
}

function buildAll(input: string[], { define }: Options): Promise<unknown> {
  return build({
    root: ROOT,
    configFile: false,
    mode: 'test',
    logLevel: 'error',
    publicDir: false,
    plugins: [keepSources],
    define,
    // Node can't find the named exports of these CommonJS packages.
    ssr: { noExternal: [/^@xterm\/(?!headless)/] },
    build: {
      ssr: true,
      target: 'node26',
      outDir: FOLDER,
      minify: false,
      rolldownOptions: {
        checks: { pluginTimings: false },
        treeshake: false,
        input,
        output: { preserveModules: true, preserveModulesRoot: ROOT, entryFileNames: '[name].js' },
      },
    },
  });
}
