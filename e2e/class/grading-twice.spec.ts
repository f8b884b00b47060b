/** A student who hands in twice, and a teacher with two tabs. */
import { expect, test, type Page } from '@playwright/test';
import { readGolden } from '../../src/testing/compatibility/golden.ts';
import { button, handIn, run, shot } from '../helpers/class-steps.ts';
import { openLink } from '../helpers/golden.ts';
import { addFiles, expectGrades, selectAssignment } from '../helpers/gradebook-steps.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);
test.use({ viewport: { width: 1366, height: 657 } });

async function set(page: Page, label: string, text: string): Promise<void> {
  await page.getByRole('textbox', { name: label }).fill(text);
  await page.keyboard.press('Enter');
}

test('a second hand-in counts, and the teacher is asked about a correction', async ({ page }) => {
  await openLink(page, '490d5d50', 'class/assignment.link.txt');
  await page.getByLabel('Your name').fill('Ann');
  await button(page, 'Continue').click();
  await button(page, 'Start Open the café').click();
  await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible({ timeout: 60_000 });
  await run(page, 'docker ps');
  await button(page, 'Skip this step').click();
  await page.getByLabel('Your answer').fill('80');
  await button(page, 'Check answer').click();
  const first = await handIn(page);
  await page.keyboard.press('Escape');
  await page.reload();
  await page.locator('.guide-next[aria-disabled="false"]').click({ timeout: 60_000 });
  await run(page, 'docker images');
  await page.getByRole('radio', { name: 'The image' }).check();
  await button(page, 'Check answer').click();
  const second = await handIn(page);

  await page.goto('/?teach');
  const assignment = readGolden('490d5d50', 'class/assignment.json');
  await addFiles(page, { 'a.json': assignment, 'first.json': first });
  await expectGrades(page, ['Ann|1|1']);
  await selectAssignment(page, 'Homework 2');
  await page.getByRole('button', { name: 'Ann' }).first().click();
  await page.getByRole('complementary').getByRole('combobox').selectOption('3. Remove it');
  await set(page, 'Corrected points', '0.5');
  await addFiles(page, { 'second.json': second });
  await expect(page.getByLabel('Decide what counts')).toContainText('changed to “passed”');
  await shot(page, 'changed-result');
  await button(page, 'Use the new result (1)').click();
  await expectGrades(page, ['Ann|2|2']);
});

test('two tabs keep each other’s grading without Web Locks, also across a reload', async ({
  page,
  context,
}) => {
  await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'locks'));
  await page.goto('/?teach');
  await addFiles(page, { 'book.jsonl': readGolden('5835c5859', 'class/gradebook.jsonl') });
  await selectAssignment(page, 'Homework 3');
  const other = await context.newPage();
  await other.goto('/?teach');
  await selectAssignment(other, 'Homework 3');

  await set(page, 'Write the sign', '3');
  await page.getByRole('button', { name: 'Student Two' }).first().click();
  await set(page, 'Corrected points', '1.5');
  await expect(other.getByRole('textbox', { name: 'Write the sign' })).toHaveValue('3');
  await other.getByRole('button', { name: /^Undo.*2377\/tcp/ }).click();
  await other.reload();
  await page.getByLabel('Comment for the student').fill('Half a thought');
  await page.reload();

  await expect(page.getByRole('tab', { name: 'Grade' })).toHaveAttribute('aria-selected', 'true');
  for (const tab of [page, other]) {
    await tab.getByRole('button', { name: 'Student Two' }).first().click();
    await expect(tab.getByLabel('Comment for the student')).toHaveValue('Half a thought');
    await expectGrades(tab, ['Student One|7|7', 'Student Two|4.5|4.5']);
  }
});
