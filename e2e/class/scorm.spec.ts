/**
 * A SCORM package, from the teacher's download to the score in scorm-again, an independent runtime, and in a
 * mock of Moodle.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { partsIn, type Submission } from '../../src/labs/class/index.ts';
import { moodleApi, type MoodleServer } from '../../src/testing/class/moodle-mock.ts';
import { shot } from '../helpers/class-steps.ts';
import { Site } from '../helpers/site.ts';
import { exportPackage, launch, recordOf } from '../helpers/scorm-steps.ts';

test('a SCORM package reports each student’s own score to an LMS', async ({ page, browser }) => {
  const site = new Site();
  await site.open();
  try {
    const lms = await exportPackage(page, site);
    const ann = { student_id: '17', student_name: 'Lee, Ann' };
    const missing: string[] = [];
    page.on('response', (response) => response.status() === 404 && missing.push(response.url()));

    let sco = await launch(page, lms, { core: ann });
    const run = async (line: string) => {
      await sco.locator('.terminal-screen').click();
      await page.keyboard.type(`${line}\n`);
    };
    await expect(sco.getByText('Working as Ann Lee.')).toBeVisible();
    await sco.getByRole('button', { name: 'Continue Two servers' }).click();
    await sco.getByRole('button', { name: /^Run/ }).click();
    await expect
      .poll(async () => (await recordOf(page)).committed?.core)
      .toMatchObject({ lesson_status: 'incomplete', score: { raw: '50', min: '0', max: '100' } });
    expect(missing.filter((url) => url.includes('/course/'))).toEqual([]);
    await run('clear; docker run --rm python:3-alpine python -V');
    await expect(sco.getByText(/this SCORM package includes only/).first()).toBeVisible();
    await page.evaluate(() => (document.querySelector('iframe')!.src = 'about:blank'));
    await expect.poll(() => recordOf(page)).toMatchObject({ isFinished: true, errors: [] });
    const { suspend_data = '', core } = (await recordOf(page)).committed!;
    expect(core).toMatchObject({ exit: 'suspend', lesson_location: '1.1' });
    expect(core['session_time']).toMatch(/[1-9]/);

    // Another student in the same browser starts with no progress.
    sco = await launch(page, lms, { core: { student_id: '18', student_name: 'Kim, Bo' } });
    await expect(sco.getByText('Working as Bo Kim.')).toBeVisible();
    await expect(sco.getByText('Recorded in your LMS: 0 of 2 steps.')).toBeVisible();

    // Ann keeps her score in a browser that doesn't have her work.
    const other = await browser.newPage({ viewport: page.viewportSize() });
    sco = await launch(other, lms, { core: ann, suspend_data });
    await expect(sco.getByText('Sent to your LMS: 1 of 2 steps.')).toBeVisible();
    await expect(sco.locator('.class-list')).toContainText('1 of 2 steps');
    await expect(sco.getByText('This browser has the work for only 0 of them')).toBeVisible();
    await expect(sco.getByText('Doesn’t count yet')).toHaveCount(0);
    await sco.getByRole('button', { name: 'Continue Two servers' }).click();
    expect((await recordOf(other)).committed).toMatchObject({ core: { score: { raw: '50' } } });
    await sco.getByRole('button', { name: /^Run/ }).click();
    await sco.getByRole('button', { name: /^Next/ }).click();
    await sco.getByRole('button', { name: /^Run/ }).click();
    await expect
      .poll(async () => (await recordOf(other)).committed?.core)
      .toMatchObject({ lesson_status: 'completed', score: { raw: '100' } });
    await sco.getByRole('button', { name: 'Assignment', exact: true }).click();
    await sco.getByRole('dialog').getByRole('button', { name: 'Finish' }).click();
    await expect
      .poll(() => recordOf(other))
      .toMatchObject({
        isFinished: true,
        errors: [],
        committed: { core: { lesson_status: 'completed', score: { raw: '100' }, exit: '' } },
      });
    await other.close();

    await page.goto(new URL('course/index.html', lms).href);
    sco = page.frameLocator('iframe');
    await sco.getByLabel('Your name').fill('Cy');
    await sco.getByRole('button', { name: 'Continue' }).click();
    await expect(sco.getByText('This page isn’t connected to an LMS')).toBeVisible();
    const handedIn = page.waitForEvent('download');
    await sco.getByRole('button', { name: 'Hand in' }).click();
    expect((await handedIn).suggestedFilename()).toMatch(/^Cy_Web/);
  } finally {
    await site.close();
  }
});

test('work and scores survive Moodle’s logins and failed commits', async ({ page }) => {
  const site = new Site();
  await site.open();
  const sco = page.frameLocator('iframe').frameLocator('iframe');
  const click = (name: string | RegExp) => sco.getByRole('button', { name, exact: true }).click();
  const stored = () => page.evaluate<MoodleServer['stored']>('moodle.stored');
  const commandsIn = async (button: string) => {
    const [download] = await Promise.all([page.waitForEvent('download'), click(button)]);
    const [part] = partsIn(JSON.parse(readFileSync(await download.path(), 'utf8')) as Submission);
    return part!.lines.map(([, line]) => line).join();
  };
  try {
    const lms = await exportPackage(page, site, '80');
    const open = async (values: MoodleServer['stored'], isNewLogin: boolean) => {
      const server = {
        stored: { ...values, 'cmi.core.student_id': '17' },
        state: 'up',
        finishes: 0,
      };
      await page.goto(lms);
      if (isNewLogin) await page.evaluate(() => localStorage.clear());
      await page.evaluate(`moodle = ${JSON.stringify(server)};
        API = (${String(moodleApi)})(moodle);
        document.body.innerHTML = '<iframe src="course/index.html" width="1400" height="860"></iframe>';`);
    };
    await open({}, true);
    await click('Continue Two servers');
    await click(/^Run/);
    await expect.poll(stored).toMatchObject({ 'cmi.core.score.raw': '50' });

    await open(await stored(), true);
    await expect(sco.getByText('Recorded in your LMS: 1 of 2 steps.')).toBeVisible();
    await expect(sco.locator('.class-list')).toContainText('1 of 2 steps');
    expect(await commandsIn('Hand in')).toContain('--name one');
    await click('Continue Two servers');
    await click(/^Next/);
    await page.evaluate('moodle.state = "refusing"');
    await click(/^Run/);
    await expect(sco.getByText('may not have reached your LMS')).toBeVisible();
    await click('Assignment');
    await expect(sco.locator('.class-list')).toContainText('2 of 2 steps');
    const finish = sco.getByRole('dialog').getByRole('button', { name: 'Finish', exact: true });
    await finish.click();
    await expect(sco.getByText('You haven’t finished yet.')).toBeVisible();
    await page.evaluate('moodle.state = "up"');
    await expect
      .poll(stored)
      .toMatchObject({ 'cmi.core.score.raw': '100', 'cmi.core.lesson_status': 'passed' });
    await expect(sco.getByText('Sent to your LMS: 2 of 2 steps.')).toBeVisible();
    await shot(page, 'lms');
    await finish.click();
    await expect.poll(() => page.evaluate('moodle.finishes')).toBe(1);

    // A new attempt starts empty, although the page would resume the last run.
    await open({}, false);
    expect(await commandsIn('Download my work from earlier attempts')).toContain('--name two');
    await expect(sco.locator('.class-list')).toContainText('0 of 2 steps');
    await click('Continue Two servers');
    await expect(sco.locator('.guide h1')).toHaveText('Start one');
    expect(await stored()).not.toHaveProperty(['cmi.core.score.raw']);
  } finally {
    await site.close();
  }
});
