/** The browser and the served production build that the page benchmarks use. */
import { mkdtempDisposableSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { chromium, type BrowserContext } from '@playwright/test';
import { build, preview } from 'vite';
import { findBrowser } from '../find-browser.ts';

export async function launchOptions(): Promise<{ args: string[]; executablePath?: string }> {
  const executablePath = await findBrowser();
  return {
    args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking'],
    ...(executablePath ? { executablePath } : {}),
  };
}

/** Runs `use` with a new browser profile that is stored on disk, like a real user's. */
export async function withProfile<T>(use: (context: BrowserContext) => Promise<T>): Promise<T> {
  using profile = mkdtempDisposableSync(join(tmpdir(), 'drydock-profile-'));
  const context = await chromium.launchPersistentContext(profile.path, {
    viewport: { width: 1440, height: 900 },
    ...(await launchOptions()),
  });
  try {
    return await use(context);
  } finally {
    await context.close();
  }
}

let built: Promise<string> | undefined;

async function buildPage(): Promise<string> {
  const given = process.env['DRYDOCK_DIST'];
  if (given) return resolve(given);
  const outDir = mkdtempSync(join(tmpdir(), 'drydock-bench-'));
  process.on('exit', () => rmSync(outDir, { recursive: true, force: true }));
  await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
  return outDir;
}

/** Builds the page, once for all benchmarks of a run, and returns its folder. */
export const builtPage = () => (built ??= buildPage());

/** Serves the page on a free port. */
export async function servePage() {
  const outDir = await builtPage();
  const server = await preview({
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0 },
  });
  return { outDir, address: server.resolvedUrls!.local[0]!, close: () => server.close() };
}
