/** How soon the first `docker run node` of a visit answers: its image is pulled, and the language is fetched. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Browser, type Page } from '@playwright/test';
import { build, preview } from 'vite';
import { launchOptions } from './browser';
import { median, type Measurement } from './row';

const PORT = Number(process.env['DRYDOCK_PORT'] ?? 4178);
const VISITS = 3;

const shows = (page: Page, pattern: RegExp) =>
  page.waitForFunction(
    (source) =>
      new RegExp(source).test(
        document.querySelector<HTMLElement>('.terminal-screen .xterm-rows')?.innerText ?? '',
      ),
    pattern.source,
    { polling: 20, timeout: 120_000 },
  );

/** Milliseconds from Enter to what the line prints. */
async function typed(page: Page, line: string, answer: RegExp): Promise<number> {
  await page.keyboard.insertText(line);
  const began = performance.now();
  await page.keyboard.press('Enter');
  await shows(page, answer);
  return performance.now() - began;
}

/** Of a browser that has kept nothing. A pull takes the time of a real one, so it is measured apart. */
async function visit(browser: Browser): Promise<readonly [pull: number, run: number]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
  await page.goto(`http://127.0.0.1:${PORT}/?nodes=1`);
  await shows(page, /\[node1\] ~ [#$]/);
  await page.locator('.terminal-screen').first().click();
  const pull = await typed(
    page,
    'docker pull -q node:20-alpine; echo $((6 * 7))pulled',
    /42pulled/,
  );
  const run = await typed(page, `docker run --rm node:20-alpine node -p '6 * 7 + "ran"'`, /42ran/);
  await page.close();
  return [pull, run];
}

export const measureFirstRun: Measurement = async () => {
  const outDir = mkdtempSync(join(tmpdir(), 'drydock-bench-'));
  await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
  const server = await preview({
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: PORT, strictPort: true },
  });
  const browser = await chromium.launch(await launchOptions());
  try {
    const times: (readonly [number, number])[] = [];
    for (let i = 0; i < VISITS; i++) times.push(await visit(browser));
    const told = (at: 0 | 1) => `${Math.round(median(times.map((each) => each[at])))} ms`;
    return [
      {
        what: `the first docker run node of a visit, median of ${VISITS}`,
        value: told(1),
        aim: 'under 2 s',
      },
      { what: 'the pull of its image before', value: told(0), aim: '' },
    ];
  } finally {
    await browser.close();
    await server.close();
    rmSync(outDir, { recursive: true, force: true });
  }
};
