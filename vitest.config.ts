import { defineConfig } from 'vitest/config';
import { sourceConstants } from './tools/build/constants.ts';
import { generateSources } from './tools/generate/sources.ts';
import { BUILT_FILES, builtTests } from './tools/unit-tests/built-tests.ts';
import {
  DOM_TESTS,
  ISOLATED_DOM_TESTS,
  ISOLATED_TESTS,
  UNIT_TESTS,
} from './tools/unit-tests/kinds.ts';
import { LongestFirst } from './tools/unit-tests/longest-first.ts';
import { skippedTests } from './tools/unit-tests/platforms.ts';
import { v8Flags } from './tools/unit-tests/v8-flags.ts';

const WORKERS = 2;
const SETUP = 'src/testing/no-faults.ts';
const DOM = './tools/unit-tests/dom-environment.ts';

generateSources();
const define = sourceConstants();
const skipped = skippedTests().flatMap(({ files }) => files);
/** Set by `npm test`. Prebuilding pays off only for many test files. */
const run = process.env['DRYDOCK_RUN'];
const plugins = run ? [builtTests({ run, setup: SETUP, define })] : [];

export default defineConfig({
  define,
  test: {
    setupFiles: [SETUP],
    // Loading a test file starts the prebuild. A cached file would skip that, and run an old build.
    fsModuleCache: !run,
    server: { deps: { external: [BUILT_FILES] } },
    tags: [{ name: 'slow', description: 'Left out of the gate.' }],
    expect: { requireAssertions: true },
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: WORKERS,
    execArgv: run ? v8Flags(WORKERS) : [],
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        extends: true,
        plugins,
        // The files in a worker share their modules, which halves the run time. A test that changes a module's
        // state, such as a store of the page, must restore it.
        test: {
          name: 'unit',
          include: [UNIT_TESTS],
          exclude: [ISOLATED_TESTS, DOM_TESTS, ...skipped],
          isolate: false,
        },
      },
      {
        extends: true,
        plugins,
        test: {
          name: 'dom',
          include: [DOM_TESTS],
          exclude: [ISOLATED_TESTS],
          environment: DOM,
        },
      },
      {
        extends: true,
        test: { name: 'isolated', include: [ISOLATED_TESTS], exclude: [DOM_TESTS, ...skipped] },
      },
      {
        extends: true,
        test: { name: 'isolated-dom', include: [ISOLATED_DOM_TESTS], environment: DOM },
      },
    ],
  },
});
