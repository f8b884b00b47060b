/** The documented commands run on their own, after the build and before the browser tests that need it unchanged. */
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: { dir: import.meta.dirname, testTimeout: 900_000, maxConcurrency: 2 },
});
