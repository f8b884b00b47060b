/** A player's steps in a puzzle. */
import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';
import { moveLabel, puzzleWords } from '../../src/model/puzzles/index.ts';
import { play, puzzleNamed } from '../../src/sim/experiments/puzzles/index.ts';

export async function win(
  page: Page | FrameLocator,
  name: string,
  use = (target: Locator) => target.click(),
) {
  const puzzle = puzzleNamed(name)!;
  await expect(page.locator('.puzzle h1')).toHaveText(puzzleWords(puzzle).title);
  const { steps } = play(puzzle, puzzle.solution);
  for (const { move } of steps) {
    if ('message' in move) await use(page.locator(`[data-message="${move.message.id}"]`));
    const owner = page.locator('node' in move ? `[data-node=${move.node}]` : '.puzzle-board');
    await use(owner.getByRole('button', { name: moveLabel(move), exact: true }));
  }
  await expect(page.locator('.puzzle-outcome h2')).toContainText(`Solved in ${steps.length} move`);
}
