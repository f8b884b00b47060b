/** A SCORM package, from the teacher's download to the score in scorm-again, an independent runtime, and in a mock of Moodle. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { partsIn, type Submission } from '../../src/labs/class';
import { moodleApi, type MoodleServer } from '../../src/testing/class/moodle-mock';
import { shot } from '../helpers/class-steps';
import { Site } from '../helpers/site';

const require = createRequire(import.meta.url);
const TITLE = 'Web <servers> & "more"';
const step = (name: string) => `## Start ${name}

\`\`\`run
docker run -d --name ${name} nginx
\`\`\`

\`\`\`check
container ${name} is running on node1
\`\`\`
`;
const LAB = `---\ntitle: Two servers\nnodes: 1\n---\n\n${step('one')}\n${step('two')}`;

interface Cmi {
  readonly suspend_data?: string;
  readonly core: Readonly<Record<string, unknown>>;
}
/** The part of scorm-again that the test uses. */
interface Runtime {
  loadFromJSON(data: object): void;
  on(event: string, listener: () => void): void;
  LMSGetLastError(): string;
  renderCMIToJSONObject(): { cmi: Cmi };
}
interface Lms {
  Scorm12API: new (settings: object) => Runtime;
  API: Runtime;
  record: { committed?: Cmi; isFinished?: boolean; errors: string[] };
}

/** Starts a session with the data that the LMS has stored, and returns the student's page. */
async function launch(page: Page, address: string, cmi: Cmi) {
  await page.goto(address);
  await page.addScriptTag({ path: require.resolve('scorm-again/scorm12') });
  await page.evaluate((stored) => {
    const lms = window as unknown as Lms;
    const api = (lms.API = new lms.Scorm12API({}));
    const record: Lms['record'] = (lms.record = { errors: [] });
    api.loadFromJSON({ cmi: stored });
    api.on('LMSCommit', () => (record.committed = api.renderCMIToJSONObject().cmi));
    api.on('LMSFinish', () => (record.isFinished = true));
    api.on('LMSSetValue', () => api.LMSGetLastError() === '0' || record.errors.push('set'));
    document.body.innerHTML = '<iframe src="course/index.html" width="1400" height="860"></iframe>';
  }, cmi);
  return page.frameLocator('iframe').frameLocator('iframe');
}

const recordOf = (page: Page) => page.evaluate(() => (window as unknown as Lms).record);

async function exportPackage(page: Page, site: Site, passingScore = '') {
  await page.goto(`${site.address}?teach`);
  const lab = { name: 'lab.md', mimeType: 'text/markdown', buffer: Buffer.from(LAB) };
  await page.getByLabel('Add your own lab').setInputFiles(lab);
  await expect(page.getByRole('group', { name: 'Two servers' })).toBeVisible();
  await page.getByLabel('Title').fill(TITLE);
  await page.getByRole('button', { name: 'Make the assignment' }).click();
  await expect(page.getByText('This link works only on your computer.')).toBeVisible();
  await page.getByLabel('Passing score').fill(passingScore);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download SCORM package' }).click();
  const zip = readFileSync(await (await download).path());
  await expect(page.getByText(`.zip (${(zip.length / 1e6).toFixed(1)} MB).`)).toBeVisible();
  const { 'imsmanifest.xml': manifest, ...files } = unzipSync(zip);
  const listed = await page.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, 'text/xml');
    const paths = [...xml.querySelectorAll('file')].map((file) => file.getAttribute('href')!);
    return { title: xml.querySelector('item > title')?.textContent, paths: paths.sort() };
  }, strFromU8(manifest!));
  expect(listed).toEqual({ title: TITLE, paths: Object.keys(files).sort() });
  expect(listed.paths.join('\n')).not.toMatch(/^(machines|packs)\/|\/python-/m);
  expect(strFromU8(manifest!)).not.toContain('masteryscore');
  for (const [path, content] of Object.entries(files)) site.put(`course/${path}`, content);
  return site.put('lms.html', '<!doctype html><title>LMS</title>');
}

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
