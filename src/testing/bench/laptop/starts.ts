/** How long an audience waits for the first picture of a what-if, and a visitor for that of the first page. */
import { effort, spread, type Row } from '../row';
import { visit } from './scenes';

const ROUNDS = effort(3);
/** The time that a speaker spends on each moment. */
const MOMENT_MS = effort(3000, 300);

function whatIfSeconds(): Promise<number> {
  return visit(async ({ page }) => {
    await page.goto('?stage=bad-update');
    await page.locator('.stage-bar').waitFor();
    for (let moment = 0; moment < 3; moment++) {
      await page.waitForTimeout(MOMENT_MS);
      await page.keyboard.press('ArrowRight');
    }
    await page.waitForTimeout(MOMENT_MS);
    const startMs = performance.now();
    await page.keyboard.press('w');
    await page.waitForFunction(`document.querySelector('.what-if-sides[data-started="true"]')`);
    return (performance.now() - startMs) / 1000;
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

export async function firstPictures(): Promise<Row[]> {
  const [whatIf, empty]: [number[], number[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    whatIf.push(await whatIfSeconds());
    empty.push(await emptySeconds());
  }
  return [
    {
      what: 'until a what-if starts to play on the stage',
      value: spread(whatIf, ' s'),
      aim: '2 s',
      figure: 'what-if-start',
    },
    { what: "the first page's nodes are empty for", value: spread(empty, ' s'), aim: '0 s' },
  ];
}
