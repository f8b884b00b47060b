/** A published course and an exam, as their teacher and a student use them. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { confirmWith } from '../helpers/confirm.ts';
import { readAssignment, writeAssignment } from '../../src/labs/class/index.ts';
import { NEWEST_LABS } from '../../src/labs/released/releases.ts';
import { SMALL_EXAM } from '../../src/testing/class/small-exam.ts';
import { LAB } from '../../src/testing/leaks/marked.ts';
import { accessible } from '../helpers/accessible.ts';
import { button, downloaded, gridOf, handIn, newPage, run, shot } from '../helpers/class-steps.ts';
import { answerExam, makeExam, servePage, startExam } from '../helpers/exam-steps.ts';
import { drop } from '../helpers/folder-drop.ts';
import { Site } from '../helpers/site.ts';
import { openPage } from '../helpers/terminal.ts';
import { chooseHelp } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test.use({ viewport: { width: 1366, height: 657 } });

const drydock = (...args: string[]) =>
  execFileSync(process.execPath, ['src/bin/command.js', ...args], { encoding: 'utf8' });

test('a published course has a plan, slides and progress for each term', async ({ page }, info) => {
  drydock('site', info.outputPath('site'), '--course', 'e2e/golden/samples/my-course');
  const site = new Site(info.outputPath('site'));
  await site.open();
  try {
    await page.goto(`${site.address}?course=missing`);
    await expect(page.getByRole('alert')).toContainText('wasn’t found');
    await page.getByRole('link', { name: 'Teach this course' }).first().click();
    await page.getByLabel('Term').fill('Spring 2028');
    await button(page, 'Set the term').click();
    const link = await page.getByLabel('Link for your students').inputValue();
    await page.getByRole('link', { name: 'Week 1: Start' }).click();
    await expect(page.getByRole('heading', { name: 'Lab 0:15 to 0:45' })).toBeVisible();
    await button(page, 'Assign or grade').click();
    const { id, term } = readAssignment(String(await downloaded(page, 'Download file')));
    expect(term).toBe('Spring 2028');

    await page.goto(link);
    await button(page, 'Homework').click();
    await page.getByLabel('Your name').fill('Ann');
    await button(page, 'Continue').click();
    await button(page, 'Start Homework').click();
    await expect(page.locator('.guide h1')).toHaveText('Create a network');
    await page.locator('.command-run:enabled').click();
    await button(page, 'Next step').click();
    expect(JSON.parse(String(await handIn(page)))).toMatchObject({ assignment: id });
    await page.goto(link);
    await expect(page.locator('summary')).toContainText('1 of 2');
    await accessible(page);
    await page.goto(`${site.address}?course=my-course`);
    await expect(page.locator('summary')).toContainText('0 of 2');
    await button(page, 'Homework').click();
    await expect(page.getByLabel('Your name')).toHaveValue('Ann');
    await page.goto(`${site.address}?course=my-course`);
    await page.getByRole('link', { name: 'Week 1: Start' }).click();
    await expect(page.locator('.deck h1')).toHaveText('Start');
  } finally {
    await site.close();
  }
});

test('a new term gets the newest labs, and an earlier one keeps its own', async ({
  page,
  browser,
}) => {
  const link = page.getByLabel('Link for your students');
  const offer = page.getByRole('link', { name: 'Start over with new assignments' });
  const setTerm = async (term: string, ending: string) => {
    await page.getByLabel('Term').fill(term);
    await button(page, 'Set the term').click();
    await page.waitForURL((url) => url.search.includes(term) && !url.search.includes('auto'));
    await expect(link).toHaveValue(new RegExp(`term=${term}${ending}$`));
    await expect(offer).toHaveCount(ending === '' ? 1 : 0);
  };
  await page.goto('/?course=orchestration&term=Spring&plan');
  await setTerm('Fall', `&release=${NEWEST_LABS}`);
  const student = await newPage(browser, await link.inputValue());
  await setTerm('Spring', '');
  await offer.click();
  await expect(link).toHaveValue(new RegExp(`term=Spring&release=${NEWEST_LABS}$`));

  await setTerm('Fall', `&release=${NEWEST_LABS}`);
  await button(page, 'Assign or grade').nth(8).click();
  const file = String(await downloaded(page, 'Download file'));
  // The first release's text describes a table that has since been turned.
  expect(file).not.toContain('each row is one position in the log');
  const { id, title } = readAssignment(file);
  const week = student.locator('details').nth(8);
  await week.locator('summary').click();
  await week.getByRole('button').last().click();
  await expect(student.getByRole('dialog')).toContainText(title);
  expect(await student.evaluate(() => Object.keys(localStorage))).toContain(
    `drydock.assignment.${id}`,
  );
  await student.context().close();
});

test('a course names buttons in the student’s language', async ({ page }) => {
  await page.goto('/?course=orchestration&lang=es');
  await expect(page.locator('.course-text strong').first()).toHaveText('Entregar');
});

test('the sample exam is marked as public, and opens as an exam', async ({ page }) => {
  await page.goto('/?course=orchestration&plan=13-sample-exam');
  await expect(page.getByText('Public: anyone can read the solutions')).toBeVisible();
  await shot(page, 'sample-exam-plan');
  await button(page, 'Assign or grade').click();
  const key = readAssignment(String(await downloaded(page, 'Download the teacher’s copy')));
  expect(key.exam).toBe('teacher');
  await page.goto('/?course=orchestration');
  await page.getByRole('heading', { name: 'Sample exam' }).click();
  await page.getByText('Public sample exam, 60 min').scrollIntoViewIfNeeded();
  await shot(page, 'sample-exam-week');
  await button(page, /^Sample exam/).click();
  await page.getByLabel('Your name').fill('Ann');
  await button(page, 'Continue').click();
  await button(page, /^Start Sample exam/).click();
  await expect(page.locator('.guide h1')).toHaveText('Serve a page from a volume');
  await expect(button(page, /^(Hint|Solution)$/)).toHaveCount(0);
  await shot(page, 'sample-exam-task');
  expect(JSON.parse(String(await handIn(page)))).toMatchObject({ assignment: key.id });
});

test('a course’s own exam is graded with the copy beside its source', async ({ page }, info) => {
  const path = (name: string) => info.outputPath(name);
  mkdirSync(path('docker/1'), { recursive: true });
  writeFileSync(path('docker/course.md'), '# Docker\n');
  writeFileSync(path('docker/1/week.md'), '---\nexam: exam.md\n---\n# Week 1\n\n- Pass.\n');
  writeFileSync(path('docker/1/exam.md'), SMALL_EXAM);
  const copy = path('docker/1/exam.teacher-only.json');
  expect(drydock('site', path('site'), '--course', path('docker'))).toContain(copy);
  const site = new Site(path('site'));
  await site.open();
  const course = `${site.address}?course=docker&term=Fall+2027`;

  await page.goto(course);
  await button(page, 'Midterm').click();
  await page.getByLabel('Your name').fill('Ann');
  await button(page, 'Continue').click();
  await servePage(page, await startExam(page));
  await answerExam(page, true);
  writeFileSync(path('ann.json'), await handIn(page));
  expect(drydock('grade', copy, path('ann.json'))).toMatch(/Ann .*2\/2/);

  await page.goto(`${course}&plan`);
  await button(page, 'Assign or grade').click();
  await expect(page.getByText('This is the students’ copy of the exam.')).toBeVisible();
  await expect(button(page, 'Download the teacher’s copy')).toHaveCount(0);
  await shot(page, 'own-exam');
  await page.getByRole('tab', { name: 'Grade' }).click();
  await page.getByLabel('Add files').setInputFiles([path('ann.json'), copy]);
  await expect.poll(() => gridOf(page)).toEqual(['Ann: passed passed']);
  await site.close();
});

test('a dropped lab opens without its unused files, and names them', async ({ page }) => {
  await openPage(page, '/');
  await drop(page, 'volumes', LAB);
  await expect(page.locator('.guide h1')).toHaveText('Create it');
  await expect(
    page.getByText('them: .env, grades-2026.csv, private/exam-answers.md'),
  ).toBeVisible();
  await shot(page, 'lab-left-out');
});

test('an exam is handed out without its key, and keeps the first answer', async ({ page }) => {
  await page.goto('/?teach');
  const { link, key } = await makeExam(page);
  expect(String(key)).toMatch(/\[x\][^]*classified/);
  const file = String(await downloaded(page, 'Download file'));
  expect(file).not.toMatch(/classified|\[x\]/);
  expect(writeAssignment(readAssignment(link))).toBe(writeAssignment(readAssignment(file)));
  const scorm = unzipSync(await downloaded(page, 'Download SCORM package'));
  expect(strFromU8(scorm['index.html']!)).toContain(file);
  // The package has the page's code, but must lack the built-in labs' text too.
  const secret = /classified (hint|nginx)|```solution(\n|\\n)node\d\$ docker service/;
  const leaks = Object.keys(scorm).filter((path) =>
    secret.test(strFromU8(scorm[path]!).replaceAll('\\`', '`')),
  );
  expect(leaks).toEqual([]);
  await shot(page, 'exam-hand-out');

  await openPage(page, link);
  await page.getByLabel('Your name').fill('Ann');
  await button(page, 'Continue').click();
  const own = await startExam(page);
  expect(own.name).toMatch(/^web-/);
  await expect(button(page, /^(Hint|Solution)$/)).toHaveCount(0);
  await button(page, 'More help').click();
  await expect(page.getByRole('menuitem')).toHaveText(['Reset the step']);
  await page.keyboard.press('Escape');
  await servePage(page, own);
  await answerExam(page, false);
  await run(page, `chaos kill ${own.name} on node1`);
  await expect(page.locator('.class-exam-note')).toBeVisible();
  await shot(page, 'exam-answered');
  await button(page, 'Back').click();
  await chooseHelp(page, 'Reset the step');
  await confirmWith(page, 'Reset to here');
  await expect(page.locator('.class-exam-note')).toBeHidden();
  await button(page, 'Skip this step').click();
  await expect(page.getByLabel('Into the image')).toBeChecked();
  await expect(page.getByLabel('Into the writable layer')).toBeDisabled();
});
