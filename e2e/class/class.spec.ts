/**
 * A teacher and five students, over plain HTTP. The class is followed live, and then graded from the files.
 * `DRYDOCK_SHOTS=FOLDER` saves screenshots.
 */
import { expect, type Page } from '@playwright/test';
import { zipSync } from 'fflate';
import {
  FILES_PATH,
  partsIn,
  readAssignment,
  readSubmission,
  writeSubmission,
} from '../../src/labs/class/index.ts';
import { SMALL_LAB } from '../../src/testing/class/small-lab.ts';
import { BOOK_PATH } from '../../src/labs/class/index.ts';
import { accessible } from '../helpers/accessible.ts';
import {
  button,
  classTest as test,
  downloaded,
  gridOf,
  handIn,
  joinClass,
  newPage,
  run,
  shot,
} from '../helpers/class-steps.ts';
import { openPage, shows } from '../helpers/terminal.ts';

const HOST = 'teacher.test';
const ODD_NAME = '=Di <b>';

/** Starts the web server lab, and returns the published port in this student's variant of the lab. */
async function startServing(page: Page): Promise<string> {
  await button(page, 'Start A web server').click();
  await expect(page.locator('.guide h1')).toHaveText('Start it');
  const [, port] = /-p (\d+):80/.exec(await page.locator('.guide-body').innerText())!;
  await page.locator('.command-run:enabled').click();
  await button(page, 'Next step').click();
  return port!;
}

async function finish(page: Page, port: string): Promise<void> {
  await run(page, `curl localhost:${port}`);
  await button(page, 'Next step').click();
  await page.locator('.command-run:enabled').click();
  await page.getByText('In the container').click();
  await button(page, 'Check answer').click();
  await button(page, 'Next step').click();
}

test('a class is assigned, followed live, and graded from files', async ({
  page: teacher,
  browser,
  server,
}) => {
  test.setTimeout(480_000);
  const { port, code, link } = await server.start(HOST);
  const joinAs = async (name: string) => {
    const page = await newPage(browser, `http://${HOST}:${port}/join`);
    await joinClass(page, name, code);
    return page;
  };
  const expectGrid = (rows: readonly unknown[]) =>
    expect
      .poll(() => gridOf(teacher), { timeout: 90_000 })
      .toEqual(expect.arrayContaining([...rows]));

  await openPage(teacher, link.replace('127.0.0.1', HOST));
  expect(await teacher.evaluate(() => isSecureContext)).toBe(false);
  const lab = { name: 'web.md', mimeType: 'text/markdown', buffer: Buffer.from(SMALL_LAB) };
  await teacher.getByLabel('Add your own lab').setInputFiles(lab);
  await teacher.getByLabel('Give each student different').check();
  await accessible(teacher, 'all');
  await shot(teacher, 'assign');
  await button(teacher, 'Make the assignment').click();
  await expect(teacher.getByText('different names (web) and ports (8080)')).toBeVisible();
  expect(teacher.url()).not.toContain('#');
  const assignment = readAssignment((await downloaded(teacher, 'Download file')).toString());
  await shot(teacher, 'hand-out');
  await button(teacher, 'Start in this class').click();
  const files: Record<string, Uint8Array> = {};

  await test.step('Ann finishes, closes the tab, and hands in later', async () => {
    const ann = await joinAs('Ann');
    await finish(ann, await startServing(ann));
    await expectGrid(['Ann: passed passed passed']);
    const later = await ann.context().newPage();
    await ann.close();
    await openPage(later, `http://${HOST}:${port}/join`);
    await expect(later.getByText('3 of 3 steps')).toBeVisible();
    await accessible(later);
    files['Ann_1/a.json'] = await downloaded(later, 'Hand in');
    await shot(later, 'hand-in');
    await later.context().close();
  });

  await test.step('Ben reloads, and takes a hint', async () => {
    const ben = await joinAs('Ben');
    const own = await startServing(ben);
    await expectGrid(['Ben: passed working none']);
    await ben.reload();
    await button(ben, 'Hint').click();
    await button(ben, 'More help').click();
    await expect(ben.getByRole('menuitem')).toHaveText(['Reset the step']);
    await ben.keyboard.press('Escape');
    await finish(ben, own);
    await expectGrid(['Ben: passed passed passed']);
    await expect(teacher.getByRole('row', { name: /Ben/ })).toContainText('1 hint');
    files['Ben_2/b.json'] = await handIn(ben);
    await ben.context().close();
  });

  await test.step('Cy works while the server is away', async () => {
    const assets = await (await fetch(`http://127.0.0.1:${port}${FILES_PATH}`)).json();
    const cy = await joinAs('Cy');
    const uncached = new Set((assets as string[]).filter((file) => !file.includes('/lang.')));
    cy.on('requestfinished', (request) =>
      uncached.delete(new URL(request.url()).pathname.slice(1)),
    );
    const own = await startServing(cy);
    await expect.poll(() => [...uncached], { timeout: 120_000 }).toEqual([]);
    await server.stop();
    await expect(cy.getByText('Class offline')).toBeVisible();
    await finish(cy, own);
    files['Cy_3/c.json'] = await handIn(cy);
    await server.start(HOST);
    await expectGrid(['Cy: passed passed passed']);
    await cy.context().close();
  });

  await test.step('Eve joins, and hands in Ann’s run', async () => {
    const eve = await joinAs('Eve');
    await expect(button(eve, 'Start A web server')).toBeVisible();
    const copied = partsIn(readSubmission(files['Ann_1/a.json']!.toString(), assignment));
    files['Eve_5/e.json'] = Buffer.from(writeSubmission(assignment, 'Eve', copied, new Date()));
    await eve.context().close();
  });

  await test.step('Di uses the wrong port, and asks for help', async () => {
    const di = await joinAs(ODD_NAME);
    await startServing(di);
    await run(di, 'curl localhost:8080');
    await button(di, 'Raise hand').click();
    await expect(teacher.getByText(`Hands raised: ${ODD_NAME}`)).toBeVisible();
    await teacher.getByRole('status').getByRole('button', { name: ODD_NAME }).click();
    await expect(teacher.getByLabel('Student', { exact: true })).toContainText(
      'curl localhost:8080',
    );
    await expectGrid([`${ODD_NAME}: passed working none`, 'Eve: none none none']);
    await accessible(teacher, 'all');
    await shot(teacher, 'live');
    await teacher.getByLabel(`Hint for ${ODD_NAME}`).fill('Read the <port> again');
    await button(teacher, 'Send a hint').click();
    await expect(di.getByText('Your teacher: Read the <port> again')).toBeVisible();
    await button(teacher, 'Ask to show this cluster').click();
    await expect(button(di, 'Allow')).toBeVisible();
    await shot(di, 'student');
    await button(di, 'Allow').click();
    await expect(teacher.getByRole('link', { name: 'Open the cluster' })).toHaveAttribute(
      'href',
      /#run=/,
    );
    await button(teacher, 'Send a fault to everyone').click();
    await teacher.getByRole('menuitem', { name: 'Crash node1' }).click();
    await expect(di.getByText('“chaos crash node1” to your cluster')).toBeVisible();
    files['Di_4/d.json'] = await handIn(di);
    await di.context().close();
  });

  await test.step('the files give the same grid, and expose the copy', async () => {
    const requests: string[] = [];
    teacher.context().on('request', (request) => {
      const { hostname, pathname } = new URL(request.url());
      // The class's own server keeps the gradebook.
      if (hostname !== 'teacher.test' || !pathname.endsWith(BOOK_PATH))
        requests.push(`${request.method()} ${hostname}`);
    });
    await teacher.getByRole('tab', { name: 'Grade' }).click();
    const buffer = Buffer.from(
      zipSync({ ...files, 'Fay_6/f.json': files['Cy_3/c.json']!.subarray(0, 300) }),
    );
    await teacher
      .getByLabel('Add files')
      .setInputFiles({ name: 'lms.zip', mimeType: 'application/zip', buffer });
    await expectGrid([
      `${ODD_NAME}: passed failed none`,
      ...['Ann', 'Ben', 'Cy'].map((name) => `${name}: passed passed passed`),
      'Eve: unconfirmed unconfirmed unconfirmed',
    ]);
    await expect(teacher.getByLabel('Refused files')).toContainText('f.json: truncated');
    await expect(teacher.getByRole('region', { name: 'Notes' }).locator('p')).toHaveText([
      'Ann: Same run as Eve.',
      /^Eve: .* made for another student/,
      'Eve: Same run as Ann.',
    ]);
    await expect(teacher.locator('.class-common')).toContainText('curl: (7)');
    expect((await downloaded(teacher, 'Export CSV')).toString()).toContain(`"'${ODD_NAME}",1,3,`);
    expect(requests.filter((request) => !/^GET (teacher\.test)?$/.test(request))).toEqual([]);
    await accessible(teacher, 'all');
    await shot(teacher, 'grade');
    await teacher.locator('td[data-look="failed"] > div').click();
    const opened = teacher.context().waitForEvent('page');
    await button(teacher, 'Open this run at the first error').click();
    const run = await opened;
    await shows(run, 'curl: (7)');
    await expect(run.locator('.guide h1')).toHaveText('Ask it');
    await expect(run.locator('[data-object^="container:web-"]')).toBeVisible();
    await shot(run, 'opened');
  });
});
