/**
 * Vitest config for the documented commands. They run alone, after the build and before the browser tests,
 * which need the build unchanged.
 */
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    dir: import.meta.dirname,
    tags: [{ name: 'slow' }],
    // All benchmarks together take up to a quarter of an hour beside another command.
    testTimeout: 1_800_000,
    maxWorkers: 1,
    maxConcurrency: 2,
  },
});
