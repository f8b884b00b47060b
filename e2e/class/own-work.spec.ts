/** A student's work off the direct path: a stray click, a reload, a second tab, and a step that is left early. */
import { expect, test, type Page } from '@playwright/test';
import {
  assignmentHash,
  partsIn,
  readSubmission,
  runsIn,
  studentCopy,
} from '../../src/labs/class/index.ts';
import type { Assignment } from '../../src/labs/class/index.ts';
import { examOf, SMALL_EXAM } from '../../src/testing/class/small-exam.ts';
import { SMALL_LAB } from '../../src/testing/class/small-lab.ts';
import { button, handIn, run, shot } from '../helpers/class-steps.ts';
import { openPage } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const HOMEWORK: Assignment = {
  drydock: 'assignment',
  version: 1,
  id: 'homework1',
  title: 'Homework',
  allowsHints: true,
  allowsSolutions: false,
  labs: [{ files: [['lab.md', SMALL_LAB]], counted: [0, 1, 2] }],
};

async function start(page: Page, assignment: Assignment): Promise<void> {
  await openPage(page, `/${assignmentHash(assignment)}`);
  await page.getByLabel('Your name').fill('Ann');
  await page.keyboard.press('Enter');
  await button(page, /^Start /).click();
}

async function secondTab(first: Page, assignment: Assignment): Promise<Page> {
  const page = await first.context().newPage();
  await openPage(page, `/${assignmentHash(assignment)}`);
  await button(page, /^Continue (A web|Midterm)/).click();
  return page;
}

const doneSteps = (page: Page) => page.locator('.guide-progress [data-state="done"]');

test('an assignment stays in view after a stray click, Escape or a reload', async ({ page }) => {
  await openPage(page, `/${assignmentHash(HOMEWORK)}`);
  const dialog = page.getByRole('dialog', { name: 'Homework' });
  await expect(dialog).toBeVisible();
  await page.reload();
  await expect(dialog).toBeVisible();
  await page.mouse.click(20, 300);
  await expect(dialog).toHaveCount(0);
  await shot(page, 'stray-click');
  await page.reload();
  await button(page, 'Assignment').click();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Assignment')).toBeVisible();
  await page.goto('/?home');
  await page.getByRole('link', { name: 'My assignments' }).click();
  await expect(button(page, 'Open Homework')).toBeVisible();
});

for (const hasLocks of [true, false])
  test(`two tabs lose no step, ${hasLocks ? 'with' : 'without'} Web Locks`, async ({ page }) => {
    if (!hasLocks)
      await page
        .context()
        .addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'locks'));
    await start(page, HOMEWORK);
    await page.locator('.command-run:enabled').click();
    await button(page, 'Skip this step').click();
    await expect(doneSteps(page)).toHaveCount(1);

    const second = await secondTab(page, HOMEWORK);
    await run(second, 'sleep 1; curl localhost:8080');
    await button(second, 'Skip this step').click();
    await expect(doneSteps(second)).toHaveCount(2);
    await expect(page.getByText('You got further in another tab.')).toBeVisible();
    await second.close();
    await shot(page, 'behind');

    await button(page, 'Skip this step').click();
    await page.locator('.command-run:enabled').click();
    await page.getByText('In the container').click();
    await button(page, 'Check answer').click();
    await expect(button(page, 'Next step')).toBeVisible();
    await page.reload();
    const [part] = partsIn(readSubmission(String(await handIn(page))));
    await expect(page.locator('.class-list')).toContainText('3 of 3 steps');
    await expect(page.getByText('Send this file to your teacher.')).toBeInViewport({ ratio: 1 });
    const commands = runsIn(part).map(({ lines }) => lines.at(-1)![1]);
    expect(commands).toEqual(['docker exec web touch /note', 'sleep 1; curl localhost:8080']);
  });

test('a tab that is behind continues from the one that got further', async ({ page }) => {
  await start(page, HOMEWORK);
  await expect(page.locator('.command-run:enabled')).toBeVisible();
  const second = await secondTab(page, HOMEWORK);
  await second.locator('.command-run:enabled').click();
  await button(second, 'Next step').click();
  await expect(second.locator('.guide h1')).toHaveText('Ask it');
  await second.waitForTimeout(1000);
  await second.close();
  await button(page, 'Continue from there').click();
  await expect(page.locator('.guide h1')).toHaveText('Ask it');
  await expect(button(page, 'Continue from there')).toHaveCount(0);
});

test('an exam shows an answer from another tab as final', async ({ page }) => {
  const exam = studentCopy(examOf(SMALL_EXAM, [0, 1]));
  await start(page, exam);
  await button(page, 'Skip this step').click();
  await expect(button(page, 'Submit final answer')).toBeVisible();
  await button(page, 'Back').click();
  await expect(button(page, 'Skip this step')).toBeVisible();
  await button(page, 'Skip this step').click();
  await page.waitForTimeout(500);
  const second = await secondTab(page, exam);
  await second.getByText('Into the image').click();
  await button(second, 'Submit final answer').click();
  await expect(page.locator('.question-status')).toHaveText('Your answer is recorded.');
  await expect(button(page, 'Submit final answer')).toHaveCount(0);
});
