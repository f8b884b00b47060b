/** Benchmark of the article: its download, how soon its figures are live, its memory, and how long input waits. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { builtPage } from './browser.ts';
import { heapsOf } from './embed.ts';
import { SCENES, visit } from './laptop/scenes.ts';
import { summary, waitsUntil } from './laptop/waits.ts';
import { effort, IS_QUICK, type Measurement, type Row } from './row.ts';

const PAGE = 'how-it-works.html';
const TEXT_FILES = [PAGE, 'article/reader.css', 'article/reader.js'];
const LARGE_FIGURE = 'rumor';

/** Scrolls to each figure, and returns the time from the start of its frame until it is live. */
async function scrollThrough(page: Page, use?: (id: string) => Promise<void>) {
  const ids = await page.evaluate<string[]>(
    `[...document.querySelectorAll('figure')].map((f) => f.id)`,
  );
  const times = new Map<string, number>();
  for (const id of IS_QUICK ? ids.slice(0, 1) : ids) {
    const figure = page.locator(`figure#${id}`);
    await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await page.locator(`figure#${id}[data-live]`).waitFor({ timeout: 120_000 });
    times.set(id, await page.evaluate<number>(`liveAfter['${id}']`));
    await use?.(id);
  }
  return times;
}

const LOG_STARTS = `window.liveAfter = {};
const startedAt = new WeakMap();
new MutationObserver((changes) => {
  for (const { type, target, addedNodes } of changes) {
    for (const node of addedNodes) if (node.tagName === 'IFRAME') startedAt.set(node, performance.now());
    if (type === 'attributes' && startedAt.has(target))
      liveAfter[target.closest('figure').id] = performance.now() - startedAt.get(target);
  }
}).observe(document, { subtree: true, childList: true, attributeFilter: ['data-live'] });`;

async function sizeRow(): Promise<Row> {
  const folder = await builtPage();
  const sizes = TEXT_FILES.map((file) => gzipSync(readFileSync(join(folder, file))).length);
  const kilobytes = sizes.reduce((sum, size) => sum + size) / 1000;
  return {
    what: 'the article’s text, script and styles, gzipped',
    value: `${kilobytes.toFixed(0)} kB`,
    aim: '150 kB',
  };
}

async function readingRows(): Promise<Row[]> {
  const playground = await visit(async ({ page, browser }) => {
    await SCENES.idle(page);
    return heapsOf(await browser.newBrowserCDPSession());
  });
  return visit(async ({ page, browser }) => {
    await page.addInitScript(LOG_STARTS);
    await page.goto(PAGE);
    const times = await scrollThrough(page);
    await scrollThrough(page);
    const bytes = await heapsOf(await browser.newBrowserCDPSession());
    // The first figure also loads the simulator.
    const [first, ...rest] = [...times].filter(([id]) => id !== LARGE_FIGURE);
    const slowest = rest.toSorted((a, b) => b[1] - a[1])[0]?.[0];
    return [
      { what: 'the first figure is live after', value: `${first![1].toFixed(0)} ms`, aim: '' },
      {
        what: `each later one of up to 7 nodes (slowest: ${slowest})`,
        value: summary(rest.map(([, ms]) => ms)),
        aim: 'at most 2000',
      },
      {
        what: `heaps after scrolling through twice, over the playground’s ${(playground / 2 ** 20).toFixed(0)} MB`,
        value: (bytes / playground).toFixed(2),
        aim: '2',
      },
    ];
  });
}

function slowedRow(): Promise<Row> {
  return visit(async ({ page, session }) => {
    await page.addInitScript(LOG_STARTS);
    await page.goto(PAGE);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
    let isOver = false;
    const waits = waitsUntil(page, 'article', () => isOver);
    await scrollThrough(page, async (id) => {
      for (const button of await page.locator(`#${id} button.figure-control`).all())
        await button.click();
      await page.waitForTimeout(effort(1500));
    }).finally(() => (isOver = true));
    return {
      what: 'reading it with the CPU slowed 4×: wait for the page’s thread',
      value: summary(await waits),
      aim: 'at most 500',
    };
  });
}

export const measureArticle: Measurement = async () => [
  await sizeRow(),
  ...(await readingRows()),
  await slowedRow(),
];
