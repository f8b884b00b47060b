import { defineConfig } from '@playwright/test';

const executablePath = process.env['DRYDOCK_BROWSER'];
const port = process.env['DRYDOCK_PORT'] ?? '4179';
const address = `http://127.0.0.1:${port}`;

/**
 * Chromium features to disable. With them, Chromium renders its own toolbar as web pages for each test, which
 * wastes a second of CPU time.
 */
const UNSEEN = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  'InitialWebUI',
  'WebUIReloadButton',
  'PreloadTopChromeWebUI',
  'SpareRendererForSitePerProcess',
];
/**
 * Only the last list of disabled features takes effect, so this one repeats the features that Playwright
 * disables.
 */
const BY_PLAYWRIGHT = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'Translate',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
  'SkipListAccountsWithoutGaiaCookies',
];

export default defineConfig({
  testDir: 'e2e',
  testMatch: '*.spec.ts',
  projects: [
    { name: 'journeys', testDir: 'e2e/journeys' },
    // The tests in `real` need root and a Linux host: npm run real:test.
    { name: 'slow', testIgnore: '**/e2e/{journeys,real,pictures}/**' },
  ],
  timeout: 240_000,
  // Three nodes start in their own workers, which is slow on two busy cores.
  expect: { timeout: 30_000 },
  // Tests spend as much time waiting for virtual time as using the CPU.
  workers: 3,
  // Retry a failed test, because a busy computer can stall a page. The final report names every test that was
  // retried.
  retries: 1,
  fullyParallel: true,
  reporter: 'list',
  use: {
    baseURL: address,
    // Without this, a button that never appears would block a worker for the test's whole timeout.
    actionTimeout: 60_000,
    viewport: { width: 1440, height: 900 },
    // Turn off continuous animations, which cost as much CPU as a cluster. The first-visit test (page.spec.ts)
    // covers them.
    contextOptions: { reducedMotion: 'reduce' },
    // Block the service worker, because tests inject faults into the page's requests. offline.spec.ts covers
    // the service worker.
    serviceWorkers: 'block',
    launchOptions: {
      // Scrollbars take room from a layout, so tests must see them.
      ignoreDefaultArgs: ['--hide-scrollbars'],
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--disable-background-networking',
        `--disable-features=${[...BY_PLAYWRIGHT, ...UNSEEN].join()}`,
      ],
      ...(executablePath ? { executablePath } : {}),
    },
  },
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --configLoader native --mode test --host 127.0.0.1 --port ${port} --strictPort`,
    url: address,
    reuseExistingServer: false,
  },
});
