import { defineConfig } from '@playwright/test';
import { FULL_ONLY, THIRDS } from './e2e/thirds';
import { isFull, sample } from './src/testing/sample';

const executablePath = process.env['DRYDOCK_BROWSER'];
const port = process.env['DRYDOCK_PORT'] ?? '4179';
const address = `http://127.0.0.1:${port}`;

/** Long ones, in three shares that take about as long as each other. */
const LONG = [
  ['big-image', 'gossip', 'hash', 'image-lab', 'written-site'],
  ['examples', 'memory', 'offline', 'packs', 'saved-by-tests'],
  ['beyond', 'compose', 'lab', 'own-labs', 'real-guide'],
];
const now = sample('thirds of the long browser tests', THIRDS, { oneIn: 3, oneInFull: 3 });
const later = LONG.filter((_files, third) => !now.includes(THIRDS[third]!)).flat();
const isSampling = process.env['DRYDOCK_TURN'] !== undefined && !isFull();
const laterTags = [
  ...THIRDS.filter((tag) => !now.includes(tag)),
  ...(isSampling ? [FULL_ONLY.tag] : []),
];

/** Chromium draws its own toolbar as web pages, anew for each test: a second of processor time that nobody sees. */
const UNSEEN = [
  ...['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup', 'InitialWebUI'],
  ...['WebUIReloadButton', 'PreloadTopChromeWebUI', 'SpareRendererForSitePerProcess'],
];
/** Only the last such list counts, so it repeats what Playwright switches off. */
const BY_PLAYWRIGHT = [
  ...['AvoidUnnecessaryBeforeUnloadCheckSync', 'DestroyProfileOnBrowserClose', 'HttpsUpgrades'],
  ...['HttpsFirstBalancedModeAutoEnable', 'LensOverlay', 'MediaRouter', 'PaintHolding'],
  ...['ThirdPartyStoragePartitioning', 'AvoidCorsURLLoaderRestartOnRedirect', 'Translate'],
  ...['OptimizationHints', 'NetworkTimeServiceQuerying', 'AimEnabled', 'PreconnectToSearch'],
  'SkipListAccountsWithoutGaiaCookies',
];

export default defineConfig({
  testDir: 'e2e',
  testMatch: '*.spec.ts',
  // Those of `real` need root and a Linux host: npm run real:test.
  testIgnore: ['**/e2e/real/**', ...later.map((name) => `**/e2e/${name}.spec.ts`)],
  grepInvert: laterTags.map((tag) => new RegExp(tag)),
  timeout: 240_000,
  // Three machines start in workers of their own; two busy cores take their time over it.
  expect: { timeout: 30_000 },
  // They wait for virtual time as much as for the processor.
  workers: 2,
  // A busy machine can stall a page. The test driver names every test that needed its retry.
  retries: 1,
  fullyParallel: true,
  reporter: 'list',
  use: {
    baseURL: address,
    // A button that never comes would else hold a worker for the whole time of its test.
    actionTimeout: 60_000,
    viewport: { width: 1440, height: 900 },
    // What moves all the time costs as much as a cluster; the first visit (page.spec.ts) sees it move.
    contextOptions: { reducedMotion: 'reduce' },
    // Tests plant faults in what the page fetches; offline.spec.ts is about the worker.
    serviceWorkers: 'block',
    launchOptions: {
      args: [
        ...['--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking'],
        `--disable-features=${[...BY_PLAYWRIGHT, ...UNSEEN].join()}`,
      ],
      ...(executablePath ? { executablePath } : {}),
    },
  },
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --host 127.0.0.1 --port ${port} --strictPort`,
    url: address,
    reuseExistingServer: false,
  },
});
