/** Benchmark of the puzzle page: the time to draw a move, and to find a hint while the page stays responsive. */
import type { Locator, Page } from '@playwright/test';
import { hintText, moveLabel } from '../../src/model/puzzles/index.ts';
import {
  formatMoves,
  hint,
  play,
  puzzleNamed,
  type PuzzleName,
} from '../../src/sim/experiments/puzzles/index.ts';
import { servePage, withProfile } from './browser.ts';
import { effort, spread, type Measurement } from './row.ts';

/** Each move replays the whole game, so a long game is the slowest to draw. */
const LONG_GAME = formatMoves(Array.from({ length: 30 }, () => 'w1-da12t1-da13t1'));
/** The puzzles to solve, each after some opening moves. */
const GAMES: readonly [PuzzleName, string][] = [
  ['figure-8', ''],
  ['silent-suspect', ''],
  ['any-candidate', LONG_GAME],
];
/** Positions off the stored solutions. Most have no short win, so their searches use the whole budget. */
const STRAYED: readonly [PuzzleName, string][] = [
  ['figure-8', 'da21t2-da23t2-w2-t1-t3-w2-t1-r3-h2-t3'],
  ['figure-8', 'r3'],
  ['old-leader', `${LONG_GAME}-r1`],
  ['silent-suspect', 'z-z-z'],
];

/** Clicks, and measures up to the frame that paints `selector`, with any text but a progress message. */
function timeClick(button: Locator, selector: string) {
  return button.evaluate(async (element: HTMLElement, wanted) => {
    const startMs = performance.now();
    let lastMs = startMs;
    let longestFrameMs = 0;
    let isDrawn = false;
    element.click();
    while (!isDrawn) {
      if (lastMs - startMs > 30_000) throw new Error(`${wanted} didn't appear`);
      await new Promise(requestAnimationFrame);
      isDrawn = document.querySelector(wanted)?.textContent.endsWith('…') === false;
      await new Promise((painted) => setTimeout(painted));
      longestFrameMs = Math.max(longestFrameMs, performance.now() - lastMs);
      lastMs = performance.now();
    }
    return { totalMs: lastMs - startMs, longestFrameMs };
  }, selector);
}

async function open(page: Page, address: string, name: PuzzleName, text: string) {
  const puzzle = puzzleNamed(name)!;
  const { error, moves } = play(puzzle, text);
  if (error) throw new Error(`${text} can't be played in ${name}`);
  await page.goto(`${address}?puzzle=${name}&moves=${text}`, { waitUntil: 'networkidle' });
  return { puzzle, moves };
}

async function timeMoves(page: Page, address: string): Promise<number[]> {
  const times: number[] = [];
  for (const [name, opening] of GAMES.slice(0, effort(GAMES.length))) {
    const { puzzle, moves } = await open(page, address, name, opening);
    for (const [i, { move }] of play(puzzle, puzzle.solution).steps.entries()) {
      if ('message' in move) await page.locator(`[data-message="${move.message.id}"]`).click();
      const owner = page.locator('node' in move ? `[data-node=${move.node}]` : '.puzzle-board');
      const button = owner.getByRole('button', { name: moveLabel(move), exact: true });
      const listed = `.puzzle-moves li:nth-child(${moves.length + i + 1})`;
      times.push((await timeClick(button, listed)).totalMs);
    }
  }
  return times;
}

async function timeHints(page: Page, address: string) {
  const times = [];
  for (const [name, text] of STRAYED.slice(0, effort(STRAYED.length))) {
    await open(page, address, name, text);
    const line = '.puzzle-board > [data-tone=hint]';
    times.push(await timeClick(page.getByRole('button', { name: 'Hint', exact: true }), line));
    await page
      .locator(line)
      .getByText(hintText(hint(puzzleNamed(name)!, text)!))
      .waitFor();
  }
  return times;
}

export const measurePuzzles: Measurement = async () => {
  const { address, close } = await servePage();
  const row = (what: string, ms: number[], aim: string) => ({
    what,
    value: spread(ms, ' ms'),
    aim,
  });
  try {
    return await withProfile(async (context) => {
      const page = await context.newPage();
      const moves = await timeMoves(page, address);
      const hints = await timeHints(page, address);
      return [
        row("drawing a puzzle's move", moves, 'under 100 ms'),
        row(
          'a hint in a hard position',
          hints.map(({ totalMs }) => totalMs),
          'under 2,000 ms',
        ),
        row(
          'the longest frame during that hint',
          hints.map(({ longestFrameMs }) => longestFrameMs),
          'under 100 ms',
        ),
      ];
    });
  } finally {
    await close();
  }
};
