/** A term: a teacher and six students go through three weeks and an exam, to the filled-in sheets of two LMSs. */
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Browser, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { confirmWith } from '../helpers/confirm.ts';
import { FILES_PATH, readAssignment } from '../../src/labs/class/index.ts';
import { canvasSheet, moodleWorksheet, moodleZip } from '../../src/testing/class/lms-files.ts';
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
import {
  addFiles,
  correctLab,
  expectGrades,
  filledSheet,
  selectAssignment,
} from '../helpers/gradebook-steps.ts';
import { openPage } from '../helpers/terminal.ts';

const ROSTER = ['Ann Ames', 'Ben Bär', 'Cy Cole', 'Di Díaz', 'Eve Eng', 'Fay Fox'] as const;
const [ANN, BEN, CY, DI, EVE, FAY] = ROSTER;
const TITLES = ['Week 1', 'Week 2', 'Week 3', 'Week 4 exam'] as const;

const volumeStep = (name: string) => `## Create ${name}

~~~task
Create a volume named \`${name}\`.
~~~
~~~check
volume ${name} exists on node1
~~~
~~~hint
Ask the daemon nicely.
~~~
~~~solution
node1$ docker volume create ${name}
~~~
`;
const HOMEWORK = volumeStep('one') + volumeStep('two').replace('a volume', 'a volmue');
const EXAM = `${volumeStep('vault')}## Think

~~~question
What outlives a container?
- [ ] Its writable layer
- [x] A named volume
~~~
`;
const ANSWERS = /volume create|\[x\]|nicely/;

async function makeAssignment(teacher: Page, title: string, steps = HOMEWORK): Promise<void> {
  await teacher.getByRole('tab', { name: 'Assign' }).click();
  if (title !== TITLES[0]) await button(teacher, 'Make another assignment').click();
  const buffer = Buffer.from(`---\ntitle: ${title}\nnodes: 1\n---\n${steps}`);
  await teacher
    .getByLabel('Add your own lab')
    .setInputFiles({ name: 'lab.md', mimeType: '', buffer });
  await expect(teacher.getByRole('group', { name: title })).toBeVisible();
  await teacher.getByLabel('Make this an exam').setChecked(steps === EXAM);
  await button(teacher, 'Make the assignment').click();
}

/** Creates the volume that the step asks for, whose name may vary by student. */
async function solve(page: Page, step: string): Promise<void> {
  await expect(page.locator('.guide h1')).toHaveText(`Create ${step}`);
  const [, name] = /named ([\w-]+)/.exec(await page.locator('.guide-body').innerText())!;
  await run(page, `docker volume create ${name}`);
  await button(page, 'Next step').click();
}

async function work(page: Page, opener: string, ...steps: string[]): Promise<void> {
  await button(page, opener).click();
  for (const step of steps) await solve(page, step);
}

/** A browser that doesn't cache the whole site when it joins. That takes long, and class.spec.ts covers it. */
async function newStudent(browser: Browser, address: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await page.addInitScript((path) => {
    const fetch = window.fetch.bind(window);
    window.fetch = async (url, options) => (url === path ? Response.json([]) : fetch(url, options));
  }, FILES_PATH);
  await openPage(page, address);
  return page;
}

/** The join page with one node, which starts faster than the default cluster. */
const joinPage = (address: string) => address.replace(/join$/, '?nodes=1#join');

const linkOf = (teacher: Page) => teacher.getByLabel('Link for your students').inputValue();
const expectCopied = (page: Page) =>
  expect(page.getByText('and on your teacher’s computer')).toBeVisible();

test('a term ends with the right Moodle and Canvas sheets', async ({
  page: teacher,
  browser,
  server,
}) => {
  test.setTimeout(600_000);
  const { address, code, link } = await server.start('room-a.test');
  const pages = {} as Record<(typeof ROSTER)[number], Page>;
  const uploads = TITLES.map((): Record<string, Buffer> => ({}));
  const upload = async (week: number, name: keyof typeof pages) => {
    uploads[week - 1]![name] = await handIn(pages[name]);
    await expectCopied(pages[name]);
  };
  const rejoin = async (name: keyof typeof pages) => {
    await pages[name].goto(joinPage(address.replace('room-a', 'room-b')));
    await joinClass(pages[name], name, code);
  };
  const start = () => button(teacher, 'Start in this class').click();
  const expectRow = (row: string) => expect.poll(() => gridOf(teacher)).toContain(row);
  const messages: string[] = [];
  await openPage(teacher, link);

  await test.step('week 1: Ben’s localStorage is cleared, and Eve uploads Ann’s file', async () => {
    await makeAssignment(teacher, 'Week 1');
    await start();
    for (const name of ROSTER) {
      pages[name] = await newStudent(browser, joinPage(address));
      await joinClass(pages[name], name, code);
      await expect(button(pages[name], 'Start Week 1')).toBeVisible();
      if (name !== EVE) {
        await work(pages[name], 'Start Week 1', 'one', ...(name === ANN ? ['two'] : []));
        await upload(1, name);
      }
      await pages[name].goto(new URL('icon.svg', address).href);
    }
    uploads[0]![EVE] = uploads[0]![ANN]!;
    await pages[BEN].evaluate(() => localStorage.clear());
    await openPage(pages[BEN], joinPage(address));
    await work(pages[BEN], 'Continue Week 1', 'two');
    await upload(1, BEN);
  });

  await test.step('week 2: the address changes', async () => {
    await server.stop();
    await pages[BEN].goto('about:blank');
    await server.start('room-b.test');
    await expect(teacher.getByText(`address has changed from ${address}`)).toBeVisible();
    await makeAssignment(teacher, 'Week 2');
    await start();
    await accessible(teacher, 'all');
    await shot(teacher, 'moved');
    await button(teacher, 'Give all seats back').click();
  });

  await test.step('Cy finishes week 1 late, on the cluster from the old address', async () => {
    await rejoin(CY);
    await button(pages[CY], 'Other assignments').click();
    await button(pages[CY], 'Open Week 1').click();
    await work(pages[CY], 'Continue Week 1', 'two');
    await upload(1, CY);
    await teacher.getByLabel('Assignment', { exact: true }).selectOption('Week 1');
    for (const name of [ANN, BEN, CY]) await expectRow(`${name}: passed passed`);
  });

  await test.step('a typo is corrected after Ann has handed in, and while Di works', async () => {
    await rejoin(ANN);
    await work(pages[ANN], 'Start Week 2', 'one', 'two');
    await upload(2, ANN);
    await rejoin(DI);
    await work(pages[DI], 'Start Week 2', 'one');
    await expect(pages[DI].locator('.guide-body')).toContainText('a volmue');
    await correctLab(teacher, 'volmue', 'volume');
    await start();
    await expect(pages[DI].locator('.guide-body')).toContainText('a volume named two');
    await solve(pages[DI], 'two');
    await upload(2, DI);
    await expectRow(`${ANN}: passed passed`);
  });

  await test.step('week 3: Fay takes her work home, and Ben’s upload is cut off', async () => {
    await makeAssignment(teacher, 'Week 3');
    const homework = await linkOf(teacher);
    await start();
    for (const name of [BEN, FAY]) {
      await rejoin(name);
      await work(pages[name], 'Start Week 3', 'one');
      await upload(3, name);
    }
    const home = await newPage(browser, homework.replace('#', '?nodes=1#'));
    await home.getByLabel('Your name').fill(FAY);
    await button(home, 'Continue').click();
    const bring = (buffer: Buffer) =>
      home
        .getByLabel('Continue from a file')
        .setInputFiles({ name: 'work.json', mimeType: '', buffer });
    await bring(uploads[2]![BEN]!);
    await expect(home.getByText(`it has the work of ${BEN}`)).toBeVisible();
    await bring(uploads[2]![FAY]!);
    await work(home, 'Continue Week 3', 'two');
    await button(home, 'Assignment').click();
    await bring(uploads[2]![FAY]!);
    await expect(home.getByText('Nothing changed')).toBeVisible();
    await shot(home, 'home');
    uploads[2] = {
      [FAY]: await downloaded(home, 'Hand in'),
      [BEN]: uploads[2]![BEN]!.subarray(0, 400),
    };
    await home.context().close();
  });

  await test.step('the exam reaches students without its answers', async () => {
    await makeAssignment(teacher, TITLES[3], EXAM);
    const copies = [
      JSON.stringify(readAssignment(await linkOf(teacher))),
      String(await downloaded(teacher, 'Download file')),
      strFromU8(unzipSync(await downloaded(teacher, 'Download SCORM package'))['index.html']!),
    ];
    pages[ANN].on('websocket', (socket) =>
      socket.on('framereceived', ({ payload }) => messages.push(String(payload))),
    );
    await start();
    for (const name of ROSTER) {
      if (name === EVE) await rejoin(name);
      await work(pages[name], `Start ${TITLES[3]}`, 'vault');
      const answer = name === EVE ? 'Its writable layer' : 'A named volume';
      await pages[name].locator('.guide-body').getByText(answer).click();
      await button(pages[name], 'Submit final answer').click();
      await upload(4, name);
      await pages[name].context().close();
    }
    const welcome = JSON.parse(messages[0]!) as { assignment: object };
    for (const copy of [...copies, JSON.stringify(welcome.assignment)]) {
      expect.soft(copy).toContain('What outlives');
      expect.soft(copy).not.toMatch(ANSWERS);
    }
    expect.soft(messages.join()).not.toMatch(/create vault|\[x\]/);
  });

  await test.step('the gradebook fills in the sheets', async () => {
    const zips = uploads.map(
      (files, i) => [`${i + 1}.zip`, moodleZip(ROSTER, i + 1, files)] as const,
    );
    await addFiles(teacher, Object.fromEntries(zips));
    await expectGrades(teacher, [
      `${ANN}|2|2||2|6`,
      `${BEN}|2||no grade|2|–`,
      `${CY}|2|||2|4`,
      `${DI}|1|2||2|5`,
      `${EVE}|2|||1|3`,
      `${FAY}|1||2|2|5`,
    ]);
    await selectAssignment(teacher, 'Week 1');
    for (const note of [`${ANN}: Same file as ${EVE}.`, `${EVE}: Same file as ${ANN}.`])
      await expect(teacher.getByRole('region', { name: 'Notes' })).toContainText(note);
    const worksheets = [
      '100,100,100,50,100,50',
      '100,,,100,,',
      ',,,,,100',
      '100,100,100,100,50,100',
    ];
    for (const [i, grades] of worksheets.entries()) {
      await selectAssignment(teacher, TITLES[i]!);
      const sheet = await filledSheet(teacher, moodleWorksheet(ROSTER, i + 1));
      expect.soft(sheet.map((row) => row[4]).join()).toBe(`Grade,${grades}`);
    }
    const sheet = await filledSheet(teacher, canvasSheet(ROSTER, TITLES));
    expect(sheet.slice(2).map((row) => row.slice(0, 8).join('|'))).toEqual([
      'Ames, Ann|500|s0|A|10|10||10',
      'Bär, Ben|501|s1|A|10|||10',
      'Cole, Cy|502|s2|A|10|||10',
      'Díaz, Di|503|s3|A|5|10||10',
      'Eng, Eve|504|s4|A|10|||5',
      'Fox, Fay|505|s5|A|5||10|10',
    ]);
  });
});

test('two students share a computer', async ({ page: teacher, browser, server }) => {
  const { address, code, link } = await server.start('room.test');
  await openPage(teacher, link);
  await makeAssignment(teacher, 'Week 1');
  await button(teacher, 'Start in this class').click();
  const page = await newStudent(browser, address);
  const hint = page.getByText('Your teacher: Only for Ann');
  await joinClass(page, ANN, code);
  await work(page, 'Start Week 1', 'one');
  await teacher.getByRole('button', { name: ANN }).click();
  await teacher.getByLabel(`Hint for ${ANN}`).fill('Only for Ann');
  await button(teacher, 'Send a hint').click();
  await expect(hint).toBeVisible();
  await button(page, 'Assignment').click();
  await button(page, 'Leave the class').click();
  await confirmWith(page, 'Leave');
  await expect(hint).toHaveCount(0);
  await joinClass(page, BEN, code);
  await button(page, 'Yes, another student').click();
  await expect(page.getByText(`Working as ${BEN}.`)).toBeVisible();
  await expect(button(page, 'Start Week 1')).toBeVisible();
  await expect(hint).toHaveCount(0);
  await button(page, 'Leave the class').click();
  await confirmWith(page, 'Leave');
  await joinClass(page, ANN, code);
  await button(page, 'Yes, another student').click();
  await expect(page.getByText('ask your teacher to give your seat back')).toBeVisible();
  await button(teacher, 'Give this seat back').click();
  await expect(teacher.getByText('can join again')).toBeVisible();
  await shot(teacher, 'seat');
  await joinClass(page, ANN, code);
  await expect(hint).toBeAttached();
  await expect(teacher.getByText('can join again')).toHaveCount(0);
  await work(page, 'Continue Week 1', 'two');
  await expect.poll(() => gridOf(teacher)).toEqual([`${ANN}: passed passed`, `${BEN}: none none`]);
  await page.context().close();
});

test('behind a proxy that drops WebSockets, a student is told so and uses a short link', async ({
  page,
  server,
}) => {
  const { port, code, link } = await server.start('room.test');
  await openPage(page, link);
  await page.locator('.class-list').getByRole('button', { name: /^Add/ }).first().click();
  const title = await page.locator('legend').innerText();
  await button(page, 'Make the assignment').click();
  const { hash } = new URL(await linkOf(page));
  expect(hash.length).toBeLessThan(400);
  await shot(page, 'short-link');
  const proxy = createServer(({ url: path }, response) => {
    const request = get({ host: '127.0.0.1', port, path }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
    );
    request.on('error', () => response.destroy());
  });
  proxy.on('upgrade', (_request, socket) => socket.destroy());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  try {
    const site = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/`;
    await openPage(page, `${site}join`);
    await joinClass(page, ANN, code);
    await expect(page.getByText('blocks WebSockets')).toBeVisible();
    await page.goto(site + hash);
    await expect(page.getByRole('dialog', { name: title })).toBeVisible();
    await server.stop();
    await page.goto(`${site}#join`);
    await joinClass(page, ANN, code);
    await expect(page.getByText('No class is running at this address.')).toBeVisible();
  } finally {
    proxy.close().closeAllConnections();
  }
});
