/** Playwright config for `npm run real:test -- online`. The tests start their own servers and backends. */
import { defineConfig } from '@playwright/test';
import base from '../../../playwright.config.ts';

const { webServer: _, ...rest } = base;

export default defineConfig({
  ...rest,
  testDir: '.',
  projects: [{}],
  workers: 1,
  retries: 0,
  fullyParallel: false,
  timeout: 1_800_000,
  expect: { timeout: 60_000 },
});
