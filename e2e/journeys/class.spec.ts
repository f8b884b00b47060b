/** Journeys through a teacher's work: a live class, the gradebook and real nodes. */
import { expect } from '@playwright/test';
import { FILES_PATH } from '../../src/labs/class/index.ts';
import { SMALL_LAB } from '../../src/testing/class/small-lab.ts';
import { button, downloaded, gridOf, handIn, joinClass, run } from '../helpers/class-steps.ts';
import { addFiles } from '../helpers/gradebook-steps.ts';
import { test } from '../helpers/journey.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { mockBackend } from '../helpers/mock-backend.ts';
import { enter, openPage, prompt } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const F = '```';

const LAB = `---
title: A stranger's
machines: 1
---
${F}setup node1 .bashrc\necho from-a-file\n${F}
${F}setup\necho from-the-setup\n${F}
## One
${F}check node1 It is so\necho from-a-check\n${F}
## Two
${F}check node1 It is so again\necho from-another-check\n${F}
`;

test('a lab is assigned, followed live, handed in and graded', async ({
  page: teacher,
  context,
  server,
}) => {
  const { port, code, link } = await server.start('teacher.test');
  const student = await context.newPage();

  await test.step('the teacher assigns a lab', async () => {
    await teacher.goto(link);
    const lab = { name: 'web.md', mimeType: 'text/markdown', buffer: Buffer.from(SMALL_LAB) };
    await teacher.getByLabel('Add your own lab').setInputFiles(lab);
    await expect(teacher.getByRole('group', { name: 'A web server' })).toBeVisible();
    await button(teacher, 'Make the assignment').click();
    await button(teacher, 'Start in this class').click();
  });

  await test.step('a student joins and passes a step', async () => {
    // The student's page would download the whole site, which takes long.
    await student.route(`**${FILES_PATH}`, (route) => route.fulfill({ json: [] }));
    await openPage(student, `http://localhost:${port}/join`);
    await joinClass(student, 'Ann', code);
    await button(student, 'Start A web server').click();
    await student.locator('.command-run:enabled').click();
    await button(student, 'Next step').click();
    await run(student, 'curl localhost:81');
    await expect.poll(() => gridOf(teacher)).toEqual(['Ann: passed working none']);
  });

  await test.step('the teacher sends a hint and a fault', async () => {
    await teacher.getByRole('rowheader', { name: /Ann/ }).click();
    const hint = teacher.getByLabel('Hint for Ann');
    await hint.fill('Read the <port> again');
    expect((await hint.boundingBox())!.width).toBeGreaterThan(240);
    await button(teacher, 'Send a hint').click();
    await expect(student.getByText('Your teacher: Read the <port> again')).toBeVisible();
    await button(teacher, 'Send a fault to everyone').click();
    await teacher.getByRole('menuitem', { name: 'Crash node1' }).click();
    await expect(student.getByText('“chaos crash node1” to your cluster')).toBeVisible();
    await expect(teacher.getByText('applied to 1 of 1 student.')).toBeVisible();
  });

  await test.step('the work is graded by replay', async () => {
    const work = await handIn(student);
    await student.close();
    // The class server has the work, and the file joins its row.
    await teacher.getByRole('tab', { name: 'Grade' }).click();
    await expect.poll(() => gridOf(teacher)).toEqual(['Ann: passed failed none']);
    await addFiles(teacher, { 'ann.json': work });
    await expect.poll(() => gridOf(teacher)).toEqual(['Ann: passed failed none']);
    expect(String(await downloaded(teacher, 'Export CSV'))).toContain('"Ann",1,3,');
  });

  await test.step('a browser without the gradebook gets it from the class’s folder', async () => {
    await teacher.getByRole('rowheader', { name: /Ann/ }).click();
    const saved = teacher.waitForResponse((each) => !!each.request().postData()?.includes('Good'));
    await teacher.getByLabel('Comment for the student').fill('Good start');
    await teacher.keyboard.press('Enter');
    await saved;
    // Another host name has its own storage.
    await teacher.goto(`http://localhost:${port}/?teach=grade${new URL(link).hash}`);
    await teacher.getByRole('rowheader', { name: /Ann/ }).click();
    await expect(teacher.getByLabel('Comment for the student')).toHaveValue('Good start');
  });
});

test('a third-party lab runs nothing on real nodes until it has been shown and approved', async ({
  page,
}) => {
  const heard = await mockBackend(page, 1);
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ body: LAB }),
  );
  await openPage(page, '/?nodes=1&lab=./lab.md');
  const guide = page.getByRole('region', { name: 'Step' });
  await expect(guide.getByRole('alert')).toContainText(
    /on your real nodes.*from-a-file.*from-the-setup/s,
  );
  await expect(guide.getByRole('note')).toContainText(/your real nodes.*from-a-check/s);
  // Presentation mode doesn't offer this lab, because the presenter's remote would then run commands that
  // nobody has reviewed.
  await chooseFromMenu(page, 'Present on the stage');
  await expect(page.getByRole('button', { name: 'Show the current cluster' })).toBeVisible();
  await expect(page.locator('.stage-lab')).toHaveCount(0);
  await page.getByRole('button', { name: 'Show the current cluster' }).click();
  await page.keyboard.press('Escape');
  // Run a command, because terminal output is what makes the guide evaluate its checks.
  await prompt(page);
  await page.locator('.xterm-helper-textarea').focus();
  await enter(page, 'date');
  await expect.poll(() => heard.join()).toContain('date');
  expect(heard.join()).not.toMatch(/from-|writeFile/);

  await page.getByRole('button', { name: 'Allow setup' }).click();
  await expect.poll(() => heard.join()).toMatch(/writeFile.*from-the-setup/);
  await expect(guide.getByText('Setting up the lab')).toBeHidden();
  expect(heard.join()).not.toContain('from-a-check');
  await page.getByRole('button', { name: 'Allow scripts' }).click();
  await page.getByRole('button', { name: 'Next step' }).click();
  expect(heard.join()).toContain('from-a-check');
  // Permission is granted per script, not per lab.
  await expect(guide.getByRole('note')).toContainText('from-another-check');
  expect(heard.join()).not.toContain('from-another-check');
});
