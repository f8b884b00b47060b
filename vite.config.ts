import react from '@vitejs/plugin-react';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { sourceDigest, writeStamp } from './src/backend/page-build.ts';
import { adoptedStyles } from './tools/build/adopted-styles.ts';
import { article } from './tools/build/article.ts';
import { BUILT_FILES, builtTests } from './tools/build/built-tests.ts';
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
import { LongestFirst } from './tools/suite/longest-first.ts';
import { skippedTests } from './tools/suite/platforms.ts';
import { v8Flags } from './tools/suite/v8-flags.ts';

const UNIT_TESTS = ['src/**/*.test.ts', 'src/**/*.test.tsx'];
/** Component tests, which render into a simulated DOM. */
const DOM_TESTS = ['src/**/*.dom.test.tsx'];
/** Unit tests that mock our modules, or that spy on every simulated node in their process. */
const MOCKING = [
  'src/backend/launch.test.ts',
  'src/backend/server/kept.test.ts',
  'src/backend/server/sessions.test.ts',
  'src/bin/written-files.test.ts',
  'src/docker/engine/requests.test.ts',
  'src/host/updates/subscriptions.test.ts',
  'src/model/cluster/planted-mistakes.test.ts',
  'src/ui/app/drop/lab-drop.test.ts',
  'src/ui/app/resume.dom.test.tsx',
  'src/ui/app/welcome/living-swarm.test.ts',
  'src/ui/class/gradebook/open-run.test.ts',
  'src/ui/demos/gallery/gallery.dom.test.tsx',
  'src/ui/guide/adviser/Trouble.test.ts',
  'src/ui/guide/break-it/BreakIt.dom.test.tsx',
  'src/ui/guide/lab-editor/recorder.test.ts',
  'src/ui/lab-state/stage-store.test.ts',
  'src/ui/runs/reload.dom.test.tsx',
  'src/ui/lab-state/why-store.test.ts',
  'src/ui/state/cluster-waits.test.ts',
  'src/ui/state/join-all.test.ts',
  'src/ui/terminal/editor/machine-files.test.ts',
  'src/ui/views/links.test.ts',
];
const SKIPPED = skippedTests().flatMap(({ files }) => files);
const TEST_WORKERS = 2;
const TEST_SETUP = 'src/testing/no-faults.ts';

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

/** Generates the files that aren't committed: guest libraries and demos. */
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

const define = sourceConstants();
const building = process.env['DRYDOCK_BUILT']
  ? [builtTests({ setup: TEST_SETUP, unbuilt: MOCKING, define })]
  : [];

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
  define,
  worker: {
    format: 'es',
    rolldownOptions: { checks: { pluginTimings: false }, output },
    plugins: () => [...workerPlugins(), collectNotices(), collectWorkerChunks()],
  },
  build: {
    target: 'es2022',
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
  test: {
    setupFiles: [TEST_SETUP],
    // Loading a test file starts the build of the tests. A cached file would skip that, and run an old build.
    fsModuleCache: false,
    server: { deps: { external: [BUILT_FILES] } },
    tags: [{ name: 'slow', description: 'Left out of the gate, `npm test`.' }],
    expect: { requireAssertions: true },
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: TEST_WORKERS,
    execArgv: process.env['DRYDOCK_BUILT'] ? v8Flags(TEST_WORKERS) : [],
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        extends: true,
        plugins: building,
        // The files in a worker share their modules, which halves the run time. A test that changes a module's
        // state, such as a store of the page, must restore it.
        test: {
          name: 'unit',
          include: UNIT_TESTS,
          exclude: [...MOCKING, ...DOM_TESTS, ...SKIPPED],
          isolate: false,
        },
      },
      {
        extends: true,
        plugins: building,
        test: { name: 'dom', include: DOM_TESTS, exclude: MOCKING, environment: 'happy-dom' },
      },
      {
        extends: true,
        test: { name: 'mocking', include: MOCKING, exclude: SKIPPED },
      },
    ],
  },
});
