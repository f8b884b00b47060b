/** The links and the browser storage of `golden/4c6615744`. */
import { expect, test, type Page } from '@playwright/test';
import { openLink, openStorage } from '../helpers/golden.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { shows, type } from '../helpers/terminal.ts';

const RELEASE = '4c6615744';
const REPLAY = { timeout: 90_000 };

test.beforeEach(skipPreloading);

async function expectLostNode(page: Page): Promise<void> {
  await expect(page.locator('.guide h1')).toHaveText('Lose a node', REPLAY);
  await expect(page.locator('.question')).toContainText('node2 loses power');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'right');
}

test('a run from Break it opens at its time, with its store', async ({ page }) => {
  await openLink(page, RELEASE, '01-break-it-lost-write/link.txt');
  await expect(page.getByText('00:33.666')).toBeVisible(REPLAY);
  await expect(page.getByText('3/3').first()).toBeVisible();
  await expect(page.getByText('differs from the saved run')).toHaveCount(0);
});

test('a lab that was undone opens at its step, with the prediction for the other node', async ({
  page,
}) => {
  await openLink(page, RELEASE, '02-undo-and-other-node/link.txt');
  await expectLostNode(page);
});

test('the stored labs continue where they were left', async ({ page }) => {
  await openStorage(page, RELEASE);
  await expectLostNode(page);
  await shows(page, 'node2 Down');

  await page.evaluate(() => (location.hash = 'labs'));
  const catalog = page.getByRole('dialog', { name: 'Labs' });
  await catalog.getByRole('searchbox').fill('Your first container');
  await page.keyboard.press('Enter');
  await expect(page.locator('.guide h1')).toHaveText('Try to remove a container', REPLAY);
  await expect(page.getByRole('radio', { name: 'It fails with an error' })).toBeChecked();
  await expect(page.locator('.question')).not.toHaveAttribute('data-verdict', /right|wrong/);
  await type(page, 'node1', 'docker inspect -f "is {{.State.Status}}" web', 'is running');
  await expect(page.getByRole('tabpanel', { name: 'node1, terminal' })).not.toContainText(
    'rm -f web',
  );

  await page.goto('/?lab=capacity');
  await expectLostNode(page);
});
