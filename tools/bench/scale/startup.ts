/**
 * The time from navigation until `docker ps` has answered, over a link of 10 Mbit/s without added latency. It is
 * compared with the built page in the folder that DRYDOCK_BASELINE names, in alternating visits.
 */
import type { BrowserContext } from '@playwright/test';
import { serveSlowly } from '../../slow-site.ts';
import { builtPage, withProfile } from '../browser.ts';
import { effort, spread, type Measurement, type Row } from '../row.ts';

const ROUNDS = effort(5);
const BITS_PER_SECOND = 10_000_000;
const MISSING =
  'no baseline: run npm ci and npm run build in a checkout of 332bc3f9, and set DRYDOCK_BASELINE to its dist';
/** The time for a browser to finish starting, or to write its caches. */
const QUIET_MS = effort(700, 0);

type Site = Awaited<ReturnType<typeof serveSlowly>>;

/** Enters `docker ps` at the first prompt, and notes when it answers. Runs in the page. */
function typeAtPrompt(): void {
  localStorage.setItem('drydock.renderer', 'dom');
  let hasTyped = false;
  new MutationObserver((_, observer) => {
    const text = document.querySelector('.terminal-screen .xterm-rows')?.textContent ?? '';
    if (/CONTAINER\sID/.test(text)) {
      Object.assign(window, { answeredMs: performance.now() });
      observer.disconnect();
    }
    if (hasTyped || !text.includes('[node1]')) return;
    hasTyped = true;
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'docker ps');
    const input = document.querySelector('.xterm-helper-textarea')!;
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
    input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', keyCode: 13 }));
  }).observe(document, { childList: true, subtree: true });
}

async function visit(context: BrowserContext, site: Site) {
  const page = await context.newPage();
  await page.addInitScript(typeAtPrompt);
  await page.waitForTimeout(QUIET_MS);
  const before = site.sent;
  await page.goto(`${site.address}?nodes=3`, { waitUntil: 'commit' });
  const answered = await page.waitForFunction('window.answeredMs', undefined, { polling: 20 });
  const kilobytes = (site.sent - before) / 1000;
  const ms = Number(await answered.jsonValue());
  await page.close();
  return { ms, kilobytes };
}

/**
 * Times a first visit (cold) and a third visit (warm). The second visit lets Chromium cache the compiled code.
 */
const round = (site: Site) =>
  withProfile(async (context) => {
    const { ms: cold, kilobytes } = await visit(context, site);
    await visit(context, site);
    return { cold, kilobytes, warm: (await visit(context, site)).ms };
  });

const FIGURES = [
  ['cold', 'load until docker ps, cold', ' ms', '', '0.5× or less'],
  ['warm', 'load until docker ps, warm', ' ms', '', '0.5× or less'],
  ['kilobytes', 'downloaded by then, including fonts and styles', ' kB', 'under 900', ''],
] as const;

export const measureStartup: Measurement = async () => {
  const folders = [await builtPage(), process.env['DRYDOCK_BASELINE'] ?? []].flat();
  const sites = await Promise.all(folders.map((folder) => serveSlowly(folder, BITS_PER_SECOND)));
  const rounds = sites.map(() => [] as Awaited<ReturnType<typeof round>>[]);
  try {
    // Make an untimed visit first, because the server compresses each file the first time that it is requested.
    for (const site of sites) await withProfile((context) => visit(context, site));
    for (let i = 0; i < ROUNDS; i++)
      for (const [at, site] of sites.entries()) rounds[at]!.push(await round(site));
  } finally {
    for (const site of sites) site.close();
  }
  const [ours = [], baseline] = rounds;
  return FIGURES.flatMap(([key, what, unit, aim, ratioAim]): Row[] => {
    const values = ours.map((each) => each[key]);
    const ratios = baseline?.map((each, at) => values[at]! / each[key]);
    return [
      { what, value: spread(values, unit), aim },
      {
        what: 'the same, relative to the baseline',
        value: ratios ? spread(ratios, '×') : MISSING,
        aim: ratioAim,
      },
    ];
  });
};
