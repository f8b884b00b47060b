/** The rows of the READMEs in `golden/7b020bd7` that need a browser. */
import { cpSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { readAssignment } from '../../src/labs/class/index.ts';
import { goldenPath, readGolden } from '../../src/testing/compatibility/golden.ts';
import {
  button,
  classTest as test,
  downloaded,
  joinClass,
  newPage,
} from '../helpers/class-steps.ts';
import { openLink, restoreStorage } from '../helpers/golden.ts';
import { expectGrades } from '../helpers/gradebook-steps.ts';
import { say } from '../helpers/language-steps.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, shows } from '../helpers/terminal.ts';

const RELEASE = '7b020bd7';
const REPLAY = { timeout: 180_000 };

test.beforeEach(skipPreloading);

async function expectPrediction(page: Page, choice: RegExp): Promise<void> {
  await expect(page.getByRole('radio', { name: choice })).toBeChecked(REPLAY);
  await shows(page, 'Downloaded newer image for nginx:1.29');
  await expect(page.locator('.question')).not.toHaveAttribute('data-verdict', /right|wrong/);
}

async function startInSpanish(page: Page, link: string, lab: RegExp): Promise<void> {
  await openPage(page, `/?lang=es${new URL(readGolden(RELEASE, link)).hash}`);
  await page.getByLabel(say('es', 'Your name')).fill('Student One');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: lab }).click();
}

/** Serves the built-in labs and their translations as if a later release had reworded a step. */
async function editLabs(page: Page): Promise<void> {
  await page.route(/\/assets\/(lab-|lang\.es\.).*\.js$/, async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replaceAll('Pass a variable', 'Set a variable');
    await route.fulfill({ response, body });
  });
}

test('a link opens its lab at the card with the prediction', async ({ page }) => {
  await openLink(page, RELEASE, '01-lab-cards-engine-29/link.txt');
  await expectPrediction(page, /Your opening hours/);
  await expect(page.locator('.guide h1')).toHaveText('Replace the container');
});

test('the teacher’s storage has the grades', async ({ page }) => {
  await restoreStorage(page, RELEASE, 'storage-teacher.json');
  await page.goto('/?teach');
  await page.getByText('Grade', { exact: true }).click();
  await expectGrades(page, [
    'Student Fóur||no grade||–',
    'Student One|0|3|4|7',
    'Student Three||3|3|6',
    'Student Two||2.5|2|4.5',
  ]);
});

test('a progress file is imported', async ({ page }) => {
  await openPage(page, '/?nodes=1#labs');
  await page
    .getByLabel('Import progress')
    .setInputFiles(goldenPath(RELEASE, 'browser/lab-progress.json'));
  await expect(page.getByRole('link', { name: 'Continue where you left off' })).toContainText(
    /Volumes.*\b2 of /,
  );
});

test('an assignment link brings its translation', async ({ page }) => {
  await startInSpanish(page, 'class/assignment.link.txt', /kiosk|quiosco/);
  await expect(page.locator('.guide h1')).toHaveText('Inicia el quiosco');
  await expect(page.locator('.guide-body')).toContainText(/kiosk-qiu.*23980/);
});

test('the short link opens an edited lab as it was, with its translation', async ({ page }) => {
  await editLabs(page);
  const archive = page.waitForRequest(/released-labs-7b020bd7/);
  await startInSpanish(page, 'class/week1/short.link.txt', /variables/i);
  await archive;
  await expect(page.locator('.guide h1')).toHaveText('Pasa una variable');
});

test('a course week assigns an edited lab as it was', async ({ page }) => {
  await editLabs(page);
  await page.goto('/?course=orchestration&term=Spring+2027&plan=01-why-containers');
  await button(page, 'Assign or grade').click();
  const { id, labs } = readAssignment(readGolden(RELEASE, 'class/week1/assignment.json'));
  expect(readAssignment(String(await downloaded(page, 'Download file')))).toMatchObject({
    id,
    labs,
  });
  expect((await page.getByLabel('Link for your students').inputValue()).length).toBeLessThan(500);
});

test('the class server returns a student’s work to a new browser', async ({
  page,
  browser,
  server,
}) => {
  cpSync(goldenPath(RELEASE, 'class/class-state'), server.state, { recursive: true });
  const { address, code, link } = await server.start('room.test');
  expect(code).toBe('94B-BC2');
  await openPage(page, link);
  await button(page, 'Give all seats back').click();
  const student = await newPage(browser, address);
  await joinClass(student, 'Student One', code);
  await expect(student.getByRole('dialog')).toContainText('Midterm');
  await button(student, 'Other assignments').click();
  await button(student, 'Open Homework 1').click();
  await expect(student.getByRole('dialog')).toContainText('1 of 3 steps');
  await student.context().close();
});
