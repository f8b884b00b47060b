/** Students who open an assignment's link in one browser. term.spec.ts has the same in a live class. */
import { expect, test, type Page } from '@playwright/test';
import {
  assignmentHash,
  partsIn,
  readSubmission,
  type Assignment,
} from '../../src/labs/class/index.ts';
import { SMALL_LAB } from '../../src/testing/class/small-lab.ts';
import { button, downloaded, shot } from '../helpers/class-steps.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { openPage } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

/** Nothing varies, so every student gets the same lab. */
const ASSIGNMENT: Assignment = {
  drydock: 'assignment',
  version: 1,
  id: 'homework1',
  title: 'Homework',
  allowsHints: true,
  allowsSolutions: false,
  labs: [{ files: [['lab.md', SMALL_LAB]], counted: [0, 1, 2] }],
};
const LINK = `/${assignmentHash(ASSIGNMENT)}`;
/** What the first step leaves in the terminal. */
const PULLED = 'Digest: sha256:';
const expectDesk = (page: Page, name: string, passed: number) =>
  expect(page.locator('.class-dialog')).toContainText(
    new RegExp(`Working as ${name}\\..*${passed} of 3 steps`),
  );

async function enterName(page: Page, name: string): Promise<void> {
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
}

async function changeName(page: Page, name: string, answer = 'Yes, another student') {
  await button(page, 'Change name').click();
  await enterName(page, name);
  await shot(page, `question-${name}`);
  await button(page, answer).click();
}

async function passFirstStep(page: Page, name: string): Promise<void> {
  await openPage(page, LINK);
  await enterName(page, name);
  await button(page, 'Start A web server').click();
  await page.locator('.command-run:enabled').click();
  await button(page, 'Next step').click();
  await button(page, 'Assignment').click();
  await expectDesk(page, name, 1);
}

async function expectNoRuns(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await chooseFromMenu(page, 'My runs');
  await expect(page.getByText('No saved runs yet.')).toBeVisible();
  await expect(page.locator('body')).not.toContainText(PULLED);
}

async function expectRunBack(page: Page): Promise<void> {
  await button(page, 'Continue A web server').click();
  await expect(page.locator('.xterm-rows').first()).toContainText(PULLED);
}

const handedIn = async (page: Page) => readSubmission(String(await downloaded(page, 'Hand in')));

test('the next student gets nothing of the first, who gets it all back', async ({
  page,
  context,
}) => {
  await passFirstStep(page, 'Anm');
  // A wrong answer can be taken back.
  await changeName(page, 'Ann');
  await expectDesk(page, 'Ann', 0);
  await changeName(page, 'Anm');
  await expectDesk(page, 'Anm', 1);
  await changeName(page, 'Ann', 'No, correct my name');
  await expectDesk(page, 'Ann', 1);
  expect(await handedIn(page)).toMatchObject({ name: 'Ann', startedAs: 'Anm' });

  const next = await context.newPage();
  await openPage(next, LINK);
  await changeName(next, 'Ben');
  await expectDesk(next, 'Ben', 0);
  expect(partsIn(await handedIn(next))).toEqual([null]);
  // The tab that Ann left open.
  await expect(page.getByText('Working as Ann')).toHaveCount(0);
  await expect(button(page, 'Assignment')).toHaveCount(0);
  await page.close();
  await next.reload();
  await expectDesk(next, 'Ben', 0);
  await expectNoRuns(next);

  await next.goto(LINK);
  await button(next, 'Change name').click();
  await enterName(next, 'ann');
  await expect(next.getByText('ann gets their earlier work back.')).toBeVisible();
  await expect(button(next, 'No, correct my name')).toHaveCount(0);
  await button(next, 'Yes, another student').click();
  await expectDesk(next, 'ann', 1);
  await expectRunBack(next);
});

test('work that an earlier release set aside is hidden until its student returns', async ({
  page,
}) => {
  await passFirstStep(page, 'Ann');
  await page.goto('/notices.txt');
  await page.evaluate(async (id) => {
    const key = `drydock.work.${id}..0`;
    localStorage.setItem(`drydock.aside.${id}.ann/.0`, localStorage.getItem(key)!);
    localStorage.removeItem(key);
    localStorage.removeItem('drydock.last-run');
    localStorage.setItem(`drydock.name.${id}`, 'Ben');
    await new Promise((onsuccess) =>
      Object.assign(indexedDB.deleteDatabase('drydock-student'), { onsuccess }),
    );
  }, ASSIGNMENT.id);
  await openPage(page, LINK);
  await expectDesk(page, 'Ben', 0);
  await expectNoRuns(page);

  await page.goto(LINK);
  await changeName(page, 'Ann');
  await expectDesk(page, 'Ann', 1);
  await expectRunBack(page);
});
