/** Playwright config for `npx playwright test --config e2e/pictures/playwright.config.ts`, which builds the page and takes the pictures in the docs. */
import { fileURLToPath } from 'node:url';
import { defineConfig } from '@playwright/test';
import base from '../../playwright.config.ts';

const { command, url } = base.webServer as { command: string; url: string };

export default defineConfig({
  ...base,
  testDir: '.',
  projects: [{}],
  workers: 1,
  retries: 0,
  use: {
    ...base.use,
    viewport: { width: 1366, height: 657 },
    colorScheme: 'dark',
    contextOptions: { reducedMotion: 'no-preference' },
  },
  webServer: {
    command: `npm run build -- --logLevel warn && ${command}`,
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    url,
    timeout: 600_000,
  },
});
