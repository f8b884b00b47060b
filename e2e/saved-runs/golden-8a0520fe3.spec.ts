/** The links of `golden/8a0520fe3`. */
import { expect, test } from '@playwright/test';
import { openLink } from '../helpers/golden.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { shows } from '../helpers/terminal.ts';

const RELEASE = '8a0520fe3';
const REPLAY = { timeout: 180_000 };

test.beforeEach(skipPreloading);

for (const [run, step, output] of [
  ['01-course-chapter', 'Meet the app', 'v26.7.0'],
  ['02-drill-happened', 'Will it last a week?', '#9 DONE'],
  ['03-wrong-platform', 'Get the release running', 'exec format error'],
] as const)
  test(`${run} opens its lab at its step`, async ({ page }) => {
    await openLink(page, RELEASE, `${run}/link.txt`);
    await expect(page.locator('.guide h1')).toHaveText(step, REPLAY);
    await shows(page, output);
    await expect(page.getByText('differs from the saved run')).toHaveCount(0);
  });
