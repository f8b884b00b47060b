/** A written answer, from the student's first keystroke to the teacher's points. */
import { expect, test, type Page } from '@playwright/test';
import { assignmentHash, readAssignment } from '../../src/labs/class/index.ts';
import { packText } from '../../src/labs/files/index.ts';
import { readGolden } from '../../src/testing/compatibility/golden.ts';
import { button, handIn, run, shot } from '../helpers/class-steps.ts';
import { addFiles } from '../helpers/gradebook-steps.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);
test.use({ viewport: { width: 1366, height: 657 } });

const TEACHER = readGolden('written-1', 'teacher.json');
const EXAM = { version: 2, exam: 'teacher' } as const;
const fieldOf = (page: Page) => page.getByPlaceholder('Answer in a few sentences.');

test('a learner keeps the answer, and compares it with the sample', async ({ page, context }) => {
  const address = `/#lab=${packText(JSON.stringify([['lab.md', readGolden('written-1', 'lab.md')]]))}`;
  await openPage(page, address);
  await run(page, 'docker volume create data');
  await button(page, 'Next step').click();
  await fieldOf(page).pressSequentially('It stays.');
  await page.reload();
  await expect(fieldOf(page)).toHaveValue('It stays.');
  await expect(page.getByText('A volume lasts')).toBeHidden();
  await button(page, 'Compare with a sample answer').click();
  await expect(page.getByText('A volume lasts')).toBeInViewport();
  await expect(button(page, 'Next step')).toBeVisible();
  const other = await context.newPage();
  await other.goto(address);
  await fieldOf(other).fill('It outlives the container.');
  await expect(fieldOf(page)).toHaveValue('It outlives the container.');
});

for (const exam of [false, true])
  test(`a student's answer is handed in and graded${exam ? ' in an exam' : ''}`, async ({
    page,
    context,
  }) => {
    const whole = { ...readAssignment(TEACHER), ...(exam && EXAM) };
    await page.goto(`/${assignmentHash(whole)!}`);
    await page.getByLabel('Your name').fill('Dee');
    await button(page, 'Continue').click();
    await button(page, 'Start Volumes and why').click();
    await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible();
    await run(page, 'docker volume create data');
    await button(page, 'Next step').click();
    await fieldOf(page).pressSequentially('It stays');
    await page.reload();
    await expect(fieldOf(page)).toHaveValue('It stays');
    await expect(button(page, 'Compare with a sample answer')).toBeHidden();
    const other = await context.newPage();
    await other.goto(`/${assignmentHash(whole)!}`);
    await button(other, 'Continue Volumes and why').click();
    await expect(fieldOf(other)).toHaveValue('It stays');
    await fieldOf(other).fill('It stays <b>put</b>.');
    await expect(fieldOf(page)).toHaveValue('It stays <b>put</b>.');
    await other.close();
    await fieldOf(page).press('End');
    await fieldOf(page).pressSequentially(' Really.');
    await shot(page, 'written');
    const submission = await handIn(page);

    await page.goto('/?teach');
    await addFiles(page, { 'teacher.json': JSON.stringify(whole), 'dee.json': submission });
    await expect(page.getByRole('button', { name: /Dee.*–\/2/ })).toBeVisible();
    await button(page, 'Grade written answers (1)').click({ timeout: 60_000 });
    await expect(page.getByRole('blockquote')).toHaveText('It stays <b>put</b>. Really.');
    await page.keyboard.type('0.5\n\n');
    await expect(page.getByRole('button', { name: /Dee.*1\.5\/2/ })).toBeVisible();
  });
