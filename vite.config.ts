import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { sourceDigest, writeStamp } from './src/backend/page-build.ts';
import { adoptedStyles } from './tools/build/adopted-styles.ts';
import { article } from './tools/build/article.ts';
import { BROWSER_TARGET } from './tools/build/browsers.ts';
import { catalogs } from './tools/build/catalogs.ts';
import { classicScripts } from './tools/build/classic-scripts.ts';
import { nameConstant, sourceConstants } from './tools/build/constants.ts';
import { courses } from './tools/build/courses.ts';
import { firstChunks } from './tools/build/first-chunks.ts';
import { keepAssets } from './tools/build/keep-assets.ts';
import { manual } from './tools/build/manual.ts';
import { noSymbolFonts } from './tools/build/no-symbol-fonts.ts';
import { notices } from './tools/build/notices.ts';
import { offlinePlan } from './tools/build/offline-plan.ts';
import { packNotices } from './tools/build/pack-notices.ts';
import { inlineFromWorker } from './tools/build/one-simulator.ts';
import { packs } from './tools/build/packs.ts';
import { preloads } from './tools/build/preloads.ts';
import { releases } from './tools/build/releases.ts';
import { scormPlan } from './tools/build/scorm-plan.ts';
import { siteLabs } from './tools/build/site-labs.ts';
import { untranslatedCode } from './tools/build/untranslated-code.ts';
import { workerPlugins } from './tools/build/worker-plugins.ts';
import { generateSources } from './tools/generate/sources.ts';

/** V8 stores a script in one byte per character, and loads it faster, if it is all ASCII. */
const output = { charset: 'ascii' } as const;

/**
 * Lets a chunk that failed to load be retried (src/ui/errors/fetch-first.ts explains why Vite's own helper
 * cannot).
 */
const fetchFirst: Plugin = {
  name: 'drydock-fetch-first',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /vite\/preload-helper\.js$/ },
    handler: () => `
      import { fetchFirst } from '/src/ui/errors/fetch-first.ts';
      export const __vitePreload = fetchFirst;
      export const __vitePreloadThunk = (...given) => fetchFirst(...given).then((next) => next());`,
  },
};

/** Generates the files that aren't committed: guest libraries, demos and the labs' tables. */
const generate: Plugin = { name: 'drydock-generate', config: generateSources };

/** Records which sources were built, so that `npm start` can reuse any build. */
function stampSources(): Plugin {
  let digest = '';
  return {
    name: 'drydock-stamp-sources',
    apply: 'build',
    configResolved: ({ root }) => void (digest = sourceDigest(root)),
    writeBundle: ({ dir }) => writeStamp(dir!, digest),
  };
}

const nameBuild: Plugin = {
  name: 'drydock-name-build',
  apply: 'build',
  config: () => ({ define: nameConstant() }),
};

const { write: writeNotices, collect: collectNotices } = notices(packNotices);
const { write: writeScormPlan, collect: collectWorkerChunks } = scormPlan();

export default defineConfig({
  plugins: [
    untranslatedCode,
    noSymbolFonts,
    react(),
    catalogs(),
    fetchFirst,
    inlineFromWorker,
    firstChunks(),
    preloads,
    adoptedStyles,
    manual(collectNotices),
    article(collectNotices),
    writeNotices(),
    classicScripts(),
    siteLabs(),
    courses(),
    writeScormPlan(),
    offlinePlan(),
    keepAssets,
    nameBuild,
    generate,
    packs,
    releases,
    stampSources(),
  ],
  base: './',
  define: sourceConstants(),
  worker: {
    format: 'es',
    rolldownOptions: { checks: { pluginTimings: false }, output },
    plugins: () => [...workerPlugins(), collectNotices(), collectWorkerChunks()],
  },
  build: {
    target: BROWSER_TARGET,
    chunkSizeWarningLimit: 10_000,
    manifest: true,
    reportCompressedSize: false,
    modulePreload: { polyfill: false },
    // Don't inline assets as `data:` URLs, which a strict Content-Security-Policy blocks.
    assetsInlineLimit: 0,
    // Hide the warnings about slow plugins, which only mean that the computer is busy.
    rolldownOptions: {
      // Don't warn about ineffective dynamic imports: a module that is merged into the lab guide's chunk is still
      // imported lazily by the rest of the page.
      // React Flow has a directive for React's compiler, which means nothing in a bundle.
      // CodeMirror's packages import each other in a cycle, which we can't change.
      checks: {
        pluginTimings: false,
        ineffectiveDynamicImport: false,
        moduleLevelDirective: false,
        ineffectiveChunkOptimization: false,
      },
      input: ['index.html', 'stage.html'],
      output,
    },
  },
});
