/** The rows of the README in `golden/490d5d50` that need a browser. */
import { expect, test, type Page } from '@playwright/test';
import { expectedOf, goldenPath, PUZZLE_LINKS } from '../../src/testing/compatibility/golden.ts';
import { openLink, restoreStorage } from '../helpers/golden.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, shows } from '../helpers/terminal.ts';

const RELEASE = '490d5d50';

test.beforeEach(skipPreloading);

async function expectSolved(page: Page, puzzles: readonly RegExp[]): Promise<void> {
  await page.goto('/?puzzles');
  await expect(page.getByRole('link', { name: 'Vote twice' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Solved in' })).toHaveText(puzzles);
}
const VOTE_TWICE = /Vote twice.*Solved in 5 moves/;

for (const name of ['01-raft-message-moves', '02-layers-packages-tcpdump'])
  test(`a link shows the same output as before: ${name}`, async ({ page }) => {
    await openLink(page, RELEASE, `${name}/link.txt`);
    await shows(page, expectedOf(RELEASE, name).shows['node1']!.at(-1)!);
    if (name.startsWith('01'))
      await expect(page.getByRole('tab', { name: /^node2.*leader/ })).toBeVisible();
    await expect(page.getByText('differs from the saved run')).toHaveCount(0);
  });

test('puzzle links open their positions, and don’t count as solved', async ({ page }) => {
  for (const { link, isSolved, movesPlayed, says } of PUZZLE_LINKS) {
    await page.goto(`/${new URL(link).search}`);
    await expect(page.locator('.puzzle')).toContainText(says);
    await expect(page.locator('.puzzle-moves li')).toHaveCount(movesPlayed);
    await expect(page.getByRole('heading', { name: 'Solved in' })).toHaveCount(Number(isSolved));
  }
  await expectSolved(page, []);
});

test('a progress file brings its puzzle', async ({ page }) => {
  await openPage(page, '/?nodes=1#labs');
  await page
    .getByLabel('Import progress')
    .setInputFiles(goldenPath(RELEASE, 'browser/lab-progress.json'));
  await expect(page.getByText('Imported the progress')).toBeVisible();
  await expectSolved(page, [VOTE_TWICE]);
});

test('browser storage has the puzzle, the practice and the work', async ({ page }) => {
  await page.clock.setSystemTime(new Date(2027, 0, 8, 10));
  await restoreStorage(page, RELEASE);
  await expectSolved(page, [VOTE_TWICE]);
  await page.goto('/?home');
  await expect(page.locator('.practice-offer')).toContainText('1 task to practice');
  await page.goto('/notices.txt');
  await page.evaluate(() => localStorage.clear());
  await openLink(page, RELEASE, 'class/assignment.link.txt');
  await expect(page.getByRole('dialog')).toContainText(
    /Student One.*2 of 4.*1 of 1.*2 of 2.*1 of 1/,
  );
});
