/**
 * Playwright config for `npm run real:test`: the page on real engines. The backend serves the page and uses
 * its own state folder.
 */
import { defineConfig } from '@playwright/test';
import { fileURLToPath } from 'node:url';
import base from '../../playwright.config.ts';
import { ADDRESS, FLAGS, PORT, STATE } from './address.ts';

export default defineConfig({
  ...base,
  testDir: '.',
  projects: [{}],
  testIgnore: '**/e2e/real/online/**',
  // Run one test at a time: all tests share one backend, and the classroom test sees every cluster and ends
  // the first one.
  workers: 1,
  timeout: 1_800_000,
  expect: { timeout: 60_000 },
  use: { ...base.use, baseURL: ADDRESS },
  webServer: {
    // Allow many sessions, because each test leaves its clusters running.
    command: `node src/backend/main.ts --port ${PORT} --state ${STATE} --sessions 30 --on-interrupt delete ${FLAGS}`,
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    url: `${ADDRESS}/healthz`,
    timeout: 900_000,
    reuseExistingServer: false,
    gracefulShutdown: { signal: 'SIGINT', timeout: 60_000 },
  },
});
