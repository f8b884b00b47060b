/** The evidence behind a grade: retried answers, unmet goals and a puzzle's moves. */
import { expect, test } from '@playwright/test';
import { readGolden } from '../../src/testing/compatibility/golden.ts';
import { button, handIn, newPage, run, shot } from '../helpers/class-steps.ts';
import { openLink } from '../helpers/golden.ts';
import { addFiles, expectGrades } from '../helpers/gradebook-steps.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const golden = (file: string) => readGolden('490d5d50', 'class', file);

test.use({ viewport: { width: 1366, height: 657 } });

test('an accepted answer counts in any attempt', async ({ page }) => {
  await openLink(page, '490d5d50', 'class/assignment.link.txt');
  await page.getByLabel('Your name').fill('Student Three');
  await button(page, 'Continue').click();
  await button(page, 'Start Open the café').click();
  await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible({ timeout: 60_000 });
  await run(page, 'docker ps');
  await button(page, 'Skip this step').click();
  for (const answer of ['8080', '80/tcp']) {
    await page.getByLabel('Your answer').fill(answer);
    await button(page, 'Check answer').click();
    await expect(page.getByText('Not quite.')).toBeVisible();
  }
  await button(page, 'Skip this step').click();
  for (const choice of ['The named volumes', 'The writable layer', 'The image']) {
    await page.getByRole('radio', { name: choice }).check();
    await button(page, 'Check answer').click();
  }
  await expect(page.locator('.question[data-verdict=right]')).toBeVisible();
  const submission = await handIn(page);

  await page.goto('/?teach');
  await addFiles(page, { 'a.json': golden('assignment.json'), 'three.json': submission });
  await button(page, 'Accept : 80/tcp').click({ timeout: 60_000 });
  await button(page, 'Accept : The writable layer').click();
  await button(page, 'Withdraw : The image').click();
  await page.getByRole('button', { name: 'Student Three' }).click();
  const panel = page.getByRole('complementary', { name: 'Student' });
  await panel.getByRole('combobox').selectOption('3. Remove it');
  await expect(panel.getByRole('listitem')).toHaveText([
    /named volumes.*wrong/,
    /writable layer.*accepted/,
    /image.*withdrawn/,
  ]);
  await shot(page, 'attempts');
  await expectGrades(page, ['Student Three|2|2']);
});

test('the teacher sees an unmet goal, and a puzzle’s moves', async ({ page }) => {
  await page.goto('/?teach');
  await addFiles(page, {
    'a.json': golden('assignment.json'),
    'two.json': golden('submissions/two.json'),
  });
  await page.getByRole('button', { name: /Two.*4\/8/ }).click({ timeout: 60_000 });
  const panel = page.getByRole('complementary', { name: 'Student' });
  await panel.getByRole('combobox').selectOption('5. Publish a port');
  await expect(panel).toContainText('Goal not met: shop-17d answers on port 12580');
  await shot(page, 'unmet');
  await panel.getByRole('combobox').selectOption('7. Commit without a majority');
  const opening = page.context().waitForEvent('page');
  await button(page, 'Open this run at the step’s end').click();
  const opened = await opening;
  await expect(opened.getByRole('heading', { name: 'Solved in' })).toBeVisible({ timeout: 60_000 });
  await shot(opened, 'moves');
  await opened.close();
  await panel.getByLabel('Name in the gradebook').fill('Student Two');
  await page.keyboard.press('Enter');
  await addFiles(page, { 'moodle.csv': golden('sheets/moodle.csv') });
  await page.getByLabel('Column for Homework 2').selectOption('Grade');
  await expect(page.getByLabel('Grade sheet')).toContainText('Allow updating records');
  await shot(page, 'worksheet');
});

test('a single puzzle can be assigned', async ({ page, browser }) => {
  await page.goto('/?teach');
  await page.getByLabel('Learning path').selectOption('Puzzles');
  await button(page, 'Add Vote twice').click();
  await expect(page.getByRole('group', { name: 'Vote twice' }).getByRole('checkbox')).toHaveCount(
    1,
  );
  await shot(page, 'single-puzzle');
  await button(page, 'Make the assignment').click();
  const ann = await newPage(browser, await page.getByLabel('Link for your students').inputValue());
  await ann.getByLabel('Your name').fill('Ann');
  await ann.keyboard.press('Enter');
  await button(ann, 'Start Vote twice').click();
  await expect(ann.locator('.puzzle h1')).toHaveText('Vote twice');
  await ann.context().close();
});
