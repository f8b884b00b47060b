import react from '@vitejs/plugin-react';
import type { HtmlTagDescriptor, Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import about from './package.json' with { type: 'json' };
import { BUILT_FILES, builtTests } from './src/scripts/build/built-tests.ts';
import { embedScript } from './src/scripts/build/embed-script.ts';
import { labCatalogue } from './src/scripts/build/lab-catalogue.ts';
import { notices } from './src/scripts/build/notices.ts';
import { offlinePlan } from './src/scripts/build/offline-plan.ts';
import { makeMissingPacks } from './src/scripts/generate/packs.ts';
import { generateSources } from './src/scripts/generate/sources.ts';
import { nameOfFiles } from './src/scripts/machines/name.ts';
import { LongestFirst } from './src/scripts/suite/longest-first.ts';

/** Loaded by itself on every visit, though not from the first script, which has to start the cluster. */
const SOON = ['src/ui/draw.tsx', 'src/ui/views/topology/Topology.tsx'];

const UNIT_TESTS = ['src/**/*.test.ts', 'src/**/*.test.tsx'];
/** Unit tests that put other modules in the place of ours. */
const MOCKING = ['src/docker/engine/requests.test.ts'];
const TEST_SETUP = 'src/testing/no-faults.ts';

/** Has the browser fetch and read these scripts while the first one runs. */
const fetchEarly: Plugin = {
  name: 'drydock-fetch-early',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {}, path }) {
      if (path !== '/index.html') return [];
      const tags = new Map<string, HtmlTagDescriptor>();
      const add = (file: string, attrs: Record<string, string>) => {
        if (!html.includes(file))
          tags.set(file, { tag: 'link', injectTo: 'head', attrs: { ...attrs, href: `./${file}` } });
      };
      const take = (file: string) => {
        const chunk = bundle[file];
        if (chunk?.type !== 'chunk' || tags.has(file)) return;
        add(file, { rel: 'modulepreload', crossorigin: '' });
        for (const css of chunk.viteMetadata?.importedCss ?? [])
          add(css, { rel: 'stylesheet', crossorigin: '' });
        for (const next of chunk.imports) take(next);
      };
      for (const chunk of Object.values(bundle)) {
        const source = chunk.type === 'chunk' ? (chunk.facadeModuleId ?? '') : '';
        if (SOON.some((name) => source.endsWith(name))) take(chunk.fileName);
      }
      return [...tags.values()];
    },
  },
};

/** Parts of the first load, which no later part has to name among what it needs: their names are long. */
const FIRST =
  /(?:^|\/)(?:_md|comlink|createLucideIcon|draw|fetch-first|go-on|hash|http|json|jsx-runtime|page-store|quote|rolldown-runtime|saved-run|sha2|terminal-session|tokens|travel|watch-page)-[\w-]{8}\.(?:js|css)$/;

/** A part that did not come can be tried again (src/ui/faults/fetch-first.ts says why Vite's own helper cannot). */
const fetchFirst: Plugin = {
  name: 'drydock-fetch-first',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /vite\/preload-helper\.js$/ },
    handler: () => "export { fetchFirst as __vitePreload } from '/src/ui/faults/fetch-first.ts';",
  },
};

/**
 * The names of built files change with their content, so a browser need not ask for them again. Only then
 * does Chromium also keep what it has compiled of them.
 */
const keepAssets: Plugin = {
  name: 'drydock-keep-assets',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      if (/^\/(assets|machines|packs)\//.test(request.url ?? ''))
        response.setHeader('Cache-Control', 'public, max-age=31536000, immutable');
      next();
    });
  },
};

/** Files that are not committed: guest libraries, released simulator builds and npm packs. */
const generate: Plugin = {
  name: 'drydock-generate',
  config() {
    generateSources();
    makeMissingPacks();
  },
};

/** Built machines have a name, which stands in saved runs; while somebody works on them they have none. */
const nameMachines: Plugin = {
  name: 'drydock-name-machines',
  apply: 'build',
  config: () => ({
    define: { DRYDOCK_MACHINES: JSON.stringify(nameOfFiles(import.meta.dirname)) },
  }),
};

const { write: writeNotices, collect: collectNotices } = notices();

const define = {
  DRYDOCK_VERSION: JSON.stringify(about.version),
  DRYDOCK_LABS: JSON.stringify(labCatalogue(import.meta.dirname)),
};

export default defineConfig({
  plugins: [
    react(),
    fetchFirst,
    fetchEarly,
    writeNotices(),
    embedScript(),
    offlinePlan(),
    keepAssets,
    nameMachines,
    generate,
  ],
  base: './',
  define,
  worker: { format: 'es', plugins: () => [collectNotices()] },
  build: {
    target: 'es2022',
    chunkSizeWarningLimit: 10_000,
    manifest: true,
    modulePreload: {
      resolveDependencies: (_file, needed, { hostType }) =>
        hostType === 'js' ? needed.filter((file) => !FIRST.test(file)) : needed,
    },
    // A busy computer is no news to who starts the page.
    rolldownOptions: { checks: { pluginTimings: false }, input: ['index.html', 'stage.html'] },
  },
  test: {
    setupFiles: [TEST_SETUP],
    server: { deps: { external: [BUILT_FILES] } },
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: 2,
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        extends: true,
        plugins: process.env['DRYDOCK_BUILT']
          ? [builtTests({ setup: TEST_SETUP, unbuilt: MOCKING, define })]
          : [],
        // Modules hold no state, so the files of a worker can share them: half the time.
        test: { name: 'unit', include: UNIT_TESTS, exclude: MOCKING, isolate: false },
      },
      { extends: true, test: { name: 'mocking', include: MOCKING } },
    ],
  },
});
