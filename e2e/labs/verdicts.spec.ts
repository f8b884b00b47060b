/** Browser test for the verdicts on a Markdown lesson's commands. */
import { expect, test } from '@playwright/test';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

test('allowing placeholders updates the verdicts', async ({ page }) => {
  const body = '# Shop\n\n    docker pull teacher/shop\n    docker tag teacher/shop shop';
  await page.route(
    ({ pathname }) => pathname === '/shop.md',
    (route) => route.fulfill({ body }),
  );
  await openPage(page, '/?lab=shop.md');
  const verdict = page.locator('.lesson-verdict').nth(1);
  await expect(verdict).toHaveText('Needs an earlier command');
  await type(page, 'node1', 'chaos placeholder on');
  await expect(verdict).toHaveText('Works');
});
