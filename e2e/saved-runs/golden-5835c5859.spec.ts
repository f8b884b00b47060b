/** The rows of the README in `golden/5835c5859` that need a browser. */
import { basename } from 'node:path';
import { expect, test } from '@playwright/test';
import { expectedOf, goldenPath, readGolden } from '../../src/testing/compatibility/golden.ts';
import { button } from '../helpers/class-steps.ts';
import { openLink } from '../helpers/golden.ts';
import { addFiles, expectGrades } from '../helpers/gradebook-steps.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { shows } from '../helpers/terminal.ts';

const RELEASE = '5835c5859';

test.beforeEach(skipPreloading);

for (const name of ['01-swarm-recovery', '02-lesson-clone'])
  test(`a link shows the same output as before: ${name}`, async ({ page }) => {
    await openLink(page, RELEASE, `${name}/link.txt`);
    await shows(page, expectedOf(RELEASE, name).shows['node1']!.at(-1)!);
    if (name.startsWith('02'))
      await expect(page.getByRole('heading', { name: 'Build and run it' })).toBeInViewport();
    await expect(page.getByText('differs from the saved run')).toHaveCount(0);
  });

test('the lesson’s link uses the site’s snapshots', async ({ page }) => {
  await page.route('**/snapshots/*', (route) =>
    route.fulfill({ path: goldenPath(RELEASE, 'snapshots', basename(route.request().url())) }),
  );
  await openLink(page, RELEASE, 'lesson/link.txt');
  await expect(page.getByText('Of 13 commands, 9 work here')).toBeVisible({ timeout: 90_000 });
});

test('the short link opens in a new browser', async ({ page }) => {
  await openLink(page, RELEASE, 'class/short.link.txt');
  await page.getByLabel('Your name').fill('Student One');
  await button(page, 'Continue').click();
  await expect(page.getByRole('dialog')).toContainText('0 of 8 steps');
});

test('the gradebook has the same grades', async ({ page }) => {
  await page.goto('/?teach');
  await addFiles(page, { 'gradebook.jsonl': readGolden(RELEASE, 'class/gradebook.jsonl') });
  await expectGrades(page, ['Student One|5|5', 'Student Two|4|4']);
  await expect(page.getByRole('columnheader', { name: 'Total' })).toContainText('out of 6');
});
