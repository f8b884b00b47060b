/**
 * How long an audience waits for the first picture of a what-if, a visitor for the first page, and
 * a learner for a card.
 */
import type { Page } from '@playwright/test';
import { effort, spread, type Row } from '../row.ts';
import { enter, visit } from './scenes.ts';

const ROUNDS = effort(3);
/** The time that a speaker spends on each moment, or a reader on a page. */
const MOMENT_MS = effort(3000, 300);

async function pointAt(page: Page, name: string, readingMs: number) {
  const button = page.getByRole('button', { name });
  await button.waitFor({ timeout: 120_000 });
  await page.waitForTimeout(readingMs);
  await button.hover();
  await page.waitForTimeout(MOMENT_MS / 6);
  return () => button.click();
}

/** Each opens a page, and resolves to the action that starts its what-if. */
const WHAT_IFS: Record<string, (page: Page) => Promise<() => Promise<void>>> = {
  async 'on the stage'(page) {
    await page.goto('?stage=bad-update');
    await page.getByText('Press → to start.').waitFor({ timeout: 120_000 });
    for (let moment = 0; moment < 3; moment++) {
      await page.waitForTimeout(MOMENT_MS);
      await page.keyboard.press('ArrowRight');
    }
    await page.waitForTimeout(MOMENT_MS);
    return () => page.keyboard.press('w');
  },
  async 'in the gallery'(page) {
    await page.goto('?demos=bad-update');
    await page.locator('.explainer-picture').click({ clickCount: 5 });
    return pointAt(page, 'What if the new version started, but never answered?', MOMENT_MS);
  },
  async 'in a lab'(page) {
    await page.goto('?lab=07-no-gap&step=vary-the-startup-time');
    return pointAt(page, 'Run the experiment', MOMENT_MS);
  },
};

function whatIfSeconds(open: (typeof WHAT_IFS)[string]): Promise<number> {
  return visit(async ({ page }) => {
    const start = await open(page);
    const startMs = performance.now();
    await start();
    await page.waitForFunction(`document.querySelector('.what-if-sides[data-started="true"]')`);
    return (performance.now() - startMs) / 1000;
  });
}

/** From a change in the picture to the next card, for a command that isn't spelled as the lab prints it. */
function cardMs(): Promise<number> {
  return visit(async ({ page }) => {
    await page.goto('?lab=01-first-container&step=stop-then-remove');
    await page.getByRole('heading', { name: 'Stop, then remove' }).waitFor({ timeout: 120_000 });
    await page.locator('.guide-next[aria-disabled="false"]').waitFor();
    await page.waitForTimeout(MOMENT_MS);
    await page.evaluate(`new MutationObserver(() => {
        const now = performance.now();
        if (/exited/.test(document.querySelector('[data-object="container:web"]').textContent)) window.effectAt ??= now;
        if (document.querySelector('.step-card[data-age="1"]')) window.cardAt ??= now;
      }).observe(document, { attributes: true, childList: true, characterData: true, subtree: true })`);
    await enter(page, 'docker kill web', 1);
    await page.waitForFunction('window.effectAt && window.cardAt');
    return page.evaluate<number>('Math.round(cardAt - effectAt)');
  });
}

/** The time between the first node's box and the first task in it. */
function emptySeconds(): Promise<number> {
  return visit(async ({ page }) => {
    await page.addInitScript(`window.seen = {};
      new MutationObserver(() => {
        for (const kind of ['node', 'task'])
          if (document.querySelector('.opening-picture [data-object^="' + kind + ':"]')) seen[kind] ??= performance.now();
      }).observe(document, { childList: true, subtree: true })`);
    await page.goto('');
    await page.waitForFunction('seen.task');
    return page.evaluate<number>('(seen.task - seen.node) / 1000');
  });
}

async function rounds(measure: () => Promise<number>): Promise<number[]> {
  const values = [];
  for (let round = 0; round < ROUNDS; round++) values.push(await measure());
  return values;
}

export async function firstPictures(): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [place, open] of Object.entries(WHAT_IFS))
    rows.push({
      what: `until a what-if starts to play ${place}`,
      value: spread(await rounds(() => whatIfSeconds(open)), ' s'),
      aim: '2 s',
      ...(rows.length === 0 && { figure: 'what-if-start' }),
    });
  const empty = await rounds(emptySeconds);
  const card = await rounds(cardMs);
  return [
    ...rows,
    { what: "the first page's nodes are empty for", value: spread(empty, ' s'), aim: '0 s' },
    {
      what: 'from a command’s effect until the next card of a lab',
      value: spread(card, ' ms'),
      aim: '200 ms',
    },
  ];
}
