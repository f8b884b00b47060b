/**
 * Benchmark of time to first prompt: the production build in headless Chromium, from the start of navigation
 * to the first prompt in the terminal, and the download size needed for it. The browser uses an on-disk
 * profile, as users' browsers do, because only then does it cache compiled scripts, from the second visit on.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserContext } from '@playwright/test';
import { downloadSizes } from '../sizes.ts';
import { servePage, withProfile } from './browser.ts';
import { firstLabRows } from './first-lab.ts';
import { frameRows } from './frames.ts';
import { effort, median, type Measurement, type Row } from './row.ts';

const LOADS = effort(9);
const QUIET_MS = 1000;
/** Number of visits until the browser's caches are warm. */
const TO_WARM_UP = effort(2, 0);

/**
 * Loads the page once in this browser context, and returns the milliseconds until the first shell prompt
 * appears.
 */
async function load(context: BrowserContext, address: string): Promise<number> {
  const page = await context.newPage();
  // Pass `nodes`, because without URL options new visitors get a page with no terminal.
  await page.goto(`${address}?nodes=3`, { waitUntil: 'commit' });
  const at = await page.waitForFunction(
    () => {
      const rows = document.querySelector('.terminal-screen .xterm-rows') as HTMLElement | null;
      return /\[node\d\] ~ [#$]/.test(rows?.innerText ?? '') ? performance.now() : 0;
    },
    undefined,
    { polling: 'raf', timeout: 60_000 },
  );
  const ms = await at.jsonValue();
  // The browser writes its code cache once the page is idle.
  await page.waitForTimeout(QUIET_MS);
  await page.close();
  return ms;
}

const kilobytes = (bytes: number) => `${Math.round(bytes / 1000)} kB`;

export const measurePage: Measurement = async () => {
  const server = await servePage();
  try {
    const [cold = 0, ...later] = await withProfile(async (context) => {
      await context.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
      // A browser that has just started is still busy with its own windows.
      await sleep(2 * QUIET_MS);
      const times: number[] = [];
      for (let i = 0; i <= TO_WARM_UP + LOADS; i++) times.push(await load(context, server.address));
      return times;
    });
    const warm = later.slice(TO_WARM_UP);
    const { page, scripts, offline } = downloadSizes(server.outDir);
    const what = 'page load to the first prompt';
    return [
      {
        what: `${what}, warm, median of ${LOADS}`,
        value: ms(median(warm)),
        aim: 'under 1 s',
        figure: 'first-prompt-warm',
      },
      { what: `${what}, warm, best`, value: ms(Math.min(...warm)), aim: '' },
      { what: `${what}, cold`, value: ms(cold), aim: '', figure: 'first-prompt-cold' },
      { what: 'initial JavaScript of the page, gzip', value: kilobytes(page), aim: '' },
      { what: "the workers' JavaScript, gzip", value: kilobytes(scripts - page), aim: '' },
      { what: 'the offline cache, gzip', value: kilobytes(offline), aim: 'under 7600 kB' },
      ...(await firstLabRows()),
      ...(await frameRows(server.address)),
    ] satisfies Row[];
  } finally {
    await server.close();
  }
};

const ms = (value: number) => `${Math.round(value)} ms`;
