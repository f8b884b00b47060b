/**
 * The time from a repeat visit to the first lab until its first command responds, with Chromium's CPU slowed.
 * Chromium slows only the page's thread, not its workers. The visits alternate with visits to the built page in
 * the folder that DRYDOCK_BASELINE names.
 */
import type { BrowserContext } from '@playwright/test';
import { serveSlowly } from '../slow-site.ts';
import { builtPage, withProfile } from './browser.ts';
import { effort, spread, type Row } from './row.ts';

const SLOWDOWN = effort(4);
const ROUNDS = effort(7);
/** Visits until the service worker and the cache of compiled code are filled. */
const TO_WARM_UP = effort(3, 0);
/** The time for a browser to write its caches. */
const QUIET_MS = effort(1000, 0);

interface Times {
  /** Until the prompt and the step's Run button are both there. */
  readonly ready: number;
  /** Until the terminal shows the command's first output. */
  readonly answered: number;
}

/** Clicks Run as soon as the prompt is there, and logs the times. Runs in the page. */
function runFirstCommand(): void {
  localStorage.setItem('drydock.renderer', 'dom');
  let ready = 0;
  new MutationObserver((_, observer) => {
    const text = document.querySelector('.terminal-screen .xterm-rows')?.textContent ?? '';
    if (/Unable\sto\sfind/.test(text)) {
      console.info(JSON.stringify({ ready, answered: performance.now() }));
      observer.disconnect();
    }
    const run = document.querySelector<HTMLElement>('.command-run:enabled');
    if (ready > 0 || !run || !text.includes('[node1]')) return;
    ready = performance.now();
    run.click();
  }).observe(document, { childList: true, subtree: true, attributeFilter: ['disabled'] });
}

async function visit(context: BrowserContext, address: string, rate: number): Promise<Times> {
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
  // Polling would make Playwright run its own scripts on the slowed thread.
  const logged = page.waitForEvent('console', (message) => message.type() === 'info');
  // Without `step`, a repeat visit would resume the saved run.
  await page.goto(`${address}?lab=01-first-container&step=1`, { waitUntil: 'commit' });
  const times = JSON.parse((await logged).text()) as Times;
  await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  if (TO_WARM_UP > 0) await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  await page.waitForTimeout(QUIET_MS);
  await page.close();
  return times;
}

export async function firstLabRows(): Promise<Row[]> {
  const folders = [await builtPage(), process.env['DRYDOCK_BASELINE'] ?? []].flat();
  const sites = await Promise.all(folders.map((folder) => serveSlowly(folder, Infinity)));
  const visits = sites.map((): Times[] => []);
  try {
    await withProfile(async (context) => {
      await context.addInitScript(runFirstCommand);
      for (let i = 0; i < TO_WARM_UP; i++)
        for (const { address } of sites) await visit(context, address, 1);
      for (let i = 0; i < ROUNDS; i++)
        for (const [at, { address }] of sites.entries())
          visits[at]!.push(await visit(context, address, SLOWDOWN));
    });
  } finally {
    for (const site of sites) site.close();
  }
  const [ours = [], baseline] = visits;
  const rowsOf = (key: keyof Times, what: string): Row[] => {
    const seconds = ours.map((times) => times[key] / 1000);
    const ratios = baseline?.map((times, at) => ours[at]![key] / times[key]);
    const value = ratios ? spread(ratios, '×') : 'set DRYDOCK_BASELINE to the dist of 7b020bd7';
    return [
      {
        what: `${what}, CPU slowed ${SLOWDOWN}×`,
        value: spread(seconds, ' s'),
        aim: '',
        ...(key === 'answered' && { figure: 'first-lab' }),
      },
      { what: 'the same, relative to the baseline', value, aim: '1× or less' },
    ];
  };
  return [
    ...rowsOf('ready', "until the first lab's first command can be run"),
    ...rowsOf('answered', 'until that command responds'),
  ];
}
