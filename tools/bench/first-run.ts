/**
 * Benchmark of the first `docker run node` after the page loads, which pulls the image and downloads the
 * simulated interpreter.
 */
import { chromium, type Browser, type Page } from '@playwright/test';
import { launchOptions, servePage } from './browser.ts';
import { effort, median, type Measurement } from './row.ts';

const VISITS = effort(3);

const shows = (page: Page, pattern: RegExp) =>
  page.waitForFunction(
    (source) =>
      new RegExp(source).test(
        document.querySelector<HTMLElement>('.terminal-screen .xterm-rows')?.innerText ?? '',
      ),
    pattern.source,
    { polling: 20, timeout: 120_000 },
  );

/** Milliseconds from Enter to the command's output. */
async function typed(page: Page, line: string, answer: RegExp): Promise<number> {
  await page.keyboard.insertText(line);
  const began = performance.now();
  await page.keyboard.press('Enter');
  await shows(page, answer);
  return performance.now() - began;
}

/**
 * Times a first visit to the page, with an empty browser cache. The simulated image pull takes as long as a
 * real one, so it is timed separately.
 */
async function visit(
  browser: Browser,
  address: string,
): Promise<readonly [pull: number, run: number]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
  await page.goto(`${address}?nodes=1`);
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
  const server = await servePage();
  const browser = await chromium.launch(await launchOptions());
  try {
    const times: (readonly [number, number])[] = [];
    for (let i = 0; i < VISITS; i++) times.push(await visit(browser, server.address));
    const told = (at: 0 | 1) => `${Math.round(median(times.map((each) => each[at])))} ms`;
    return [
      {
        what: `first docker run node after page load, median of ${VISITS}`,
        value: told(1),
        aim: 'under 2 s',
      },
      { what: 'the preceding image pull', value: told(0), aim: '' },
    ];
  } finally {
    await browser.close();
    await server.close();
  }
};
