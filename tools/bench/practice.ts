/** The time from a click on a practice task until its nodes are set up and the terminal takes commands. */
import type { BrowserContext } from '@playwright/test';
import { isPractice } from '../../src/labs/lab/lab.ts';
import { ownLab, ownLabIds } from '../../src/testing/own-labs.ts';
import { servePage, withProfile } from './browser.ts';
import { effort, spread, type Measurement } from './row.ts';

/** Visits until the browser's caches are warm, as they are after a lab. */
const TO_WARM_UP = effort(3, 0);
const QUIET_MS = 1000;

/** Logs the time once the task is shown and the guide is no longer busy. Runs in the page. */
function logWhenReady(): void {
  localStorage.setItem('drydock.renderer', 'dom');
  new MutationObserver((_, observer) => {
    const text = document.querySelector('.terminal-screen .xterm-rows')?.textContent ?? '';
    const parts = ['.guide-task', '.guide-next[aria-disabled="false"]'];
    if (!text.includes('[node') || !parts.every((part) => document.querySelector(part))) return;
    console.info(document.querySelector('.guide [role="alert"]') ? NaN : performance.now());
    observer.disconnect();
  }).observe(document, { childList: true, subtree: true, attributeFilter: ['aria-disabled'] });
}

async function secondsToOpen(context: BrowserContext, url: string, quietMs = 0): Promise<number> {
  const page = await context.newPage();
  const logged = page.waitForEvent('console', (message) => message.type() === 'info');
  await page.goto(url, { waitUntil: 'commit' });
  const ms = Number((await logged).text());
  if (Number.isNaN(ms)) throw new Error(`the setup of ${url} failed`);
  await page.waitForTimeout(quietMs);
  await page.close();
  return ms / 1000;
}

export const measurePractice: Measurement = async () => {
  const all = ownLabIds().filter((id) => isPractice(ownLab(id)));
  const ids = all.slice(0, effort(all.length));
  const server = await servePage();
  try {
    const seconds = await withProfile(async (context) => {
      await context.addInitScript(logWhenReady);
      // The second variation starts with more in place than the first, which is often an empty host.
      const urlOf = (id: string) => `${server.address}?lab=${id}&variation=2&step=1`;
      for (let i = 0; i < TO_WARM_UP; i++) await secondsToOpen(context, urlOf(ids[0]!), QUIET_MS);
      const times = [];
      for (const id of ids) times.push(await secondsToOpen(context, urlOf(id)));
      return times;
    });
    const slowest = Math.max(...seconds);
    const aim = 'under 2 s';
    return [
      {
        what: `opening each of ${ids.length} practice tasks`,
        value: spread(seconds, ' s'),
        aim,
        figure: 'practice',
      },
      {
        what: `the slowest, ${ids[seconds.indexOf(slowest)]}`,
        value: `${slowest.toFixed(2)} s`,
        aim,
      },
    ];
  } finally {
    await server.close();
  }
};
