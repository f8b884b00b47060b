/**
 * Powered-off clusters on real engines: those of an earlier release, broken ones, and those of a shared
 * browser.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { confirmWith } from '../../helpers/confirm.ts';
import { diskSpaceAt, shareDisk } from '../../../src/backend/cluster/disk-share.ts';
import { readRecords } from '../../../src/backend/cluster/handover.ts';
import { NO_ROOM } from '../../../src/backend/server/sessions.ts';
import { openPage, prompt, type } from '../../helpers/terminal.ts';
import { publishSmall } from './content.ts';
import {
  BACKEND,
  BACKEND_FLAGS,
  downloads,
  join,
  linkOf,
  run,
  start,
  stop,
  withInternet,
} from './harness.ts';
import { FAULT, REQUESTS, STATE } from './places.ts';
import { newStudent, runAs } from './student.ts';

const ONLINE = ['--online', 'images'];
/** A checkout of an earlier release, built with `npm run package`. */
const RELEASE = process.env['DRYDOCK_RELEASE'];
const IMAGE = 'library/node:22';
const BALLAST = `${STATE}/ballast`;

const records = () => readRecords(`${STATE}/sessions`);

/** Replaces the backend with one that powers off all clusters, and stops that one too. */
async function endLesson(command = BACKEND): Promise<void> {
  await stop();
  await start([...ONLINE, '--total', '1s'], command);
  await expect.poll(() => records().every(({ endedAt }) => endedAt)).toBe(true);
  await stop();
}

/** Reserves all but a few GB of the disk for the cache, so that little is needed to use up the rest. */
function largeCache(): string[] {
  const space = diskSpaceAt(STATE);
  const megabytes = (space.freeBytes - shareDisk(space, 1).floorBytes) / 2 ** 20;
  return ['--cache', `${Math.floor(megabytes) - 4500}m`];
}

/** Grows a file until the server has no room for a new cluster. */
async function useUpDisk(teacher: Page): Promise<void> {
  const isFull = async () => {
    const answer = await teacher.request.get(new URL('/class', teacher.url()).href);
    return ((await answer.json()) as { isDiskFull: boolean }).isDiskFull;
  };
  for (let megabytes = 0, isDone = false; !isDone;) {
    // One more step follows, because other programs use this disk too.
    isDone = await isFull();
    megabytes += 150;
    expect(megabytes).toBeLessThan(4500);
    execFileSync('fallocate', ['-l', `${megabytes}M`, BALLAST]);
  }
}

withInternet();
test.afterEach(() => rmSync(BALLAST, { force: true }));

test('the state folder and the cache of an earlier release resume', async () => {
  test.skip(!RELEASE, 'Set DRYDOCK_RELEASE to a built checkout of that release');
  publishSmall(IMAGE);
  const earlier = [process.execPath, `${RELEASE}/src/bin/command.js`, 'real', ...BACKEND_FLAGS];
  await start(ONLINE, earlier);
  const lastWeek = await newStudent();
  const work = `echo an essay >work; docker run --name mine ${IMAGE}; docker swarm init --advertise-addr eth0`;
  expect(await runAs(lastWeek, work)).toMatch(/Hello from[^]*Swarm initialized/);
  await endLesson(earlier);
  await start(ONLINE, earlier);
  const today = await newStudent();
  // A reboot would empty /run.
  await runAs(today, 'echo still running >/run/mark');
  await stop();
  expect(readFileSync(`${STATE}/cache/tags.json`, 'utf8')).toContain(IMAGE);

  writeFileSync(FAULT, '429');
  writeFileSync(REQUESTS, '');
  await start(ONLINE);
  expect(await runAs(today, 'cat /run/mark')).toContain('still running');
  const cached = await runAs(today, `docker pull ${IMAGE} | cat; docker run --rm ${IMAGE}`);
  expect(cached).toMatch(/Pull complete[^]*Hello from/);
  expect(downloads()).toEqual([]);
  const leader = 'for i in $(seq 30); do docker node ls 2>&1 | grep Leader && break; sleep 1; done';
  const found = await runAs(lastWeek, `cat work; docker start -a mine; ${leader}`);
  expect(found).toMatch(/an essay[^]*Hello from[^]*Leader/);
});

test('two students share a browser, each resumes a broken cluster, and a third needs room', async ({
  page,
  browser,
}) => {
  const choose = async (name: string) => {
    await openPage(page, `${linkOf('student')}&nodes=1`);
    await page.getByRole('link', { name }).click();
  };
  await start(ONLINE);
  await join(page, 'student', 1);
  await run(page, 'echo of Ada >work; echo { >/etc/docker/daemon.json');
  await choose('No, I’m a different student');
  const fill = 'fallocate -l $(df --output=avail -B1 /var | tail -1) big; cat /dev/zero >rest';
  expect(await run(page, 'cat work; echo of Bob >work')).toContain('No such file');
  await type(page, 'node1', fill, 'No space left');
  await page.goto('about:blank');
  await endLesson();
  // The login lasts only a day.
  await page.context().clearCookies({ name: 'drydock' });

  await start(ONLINE);
  const teacher = await (await browser.newContext()).newPage();
  await join(teacher, 'teacher', 1);
  await teacher.getByRole('button', { name: 'Class', exact: true }).click();
  await teacher.getByText('Powered off and kept (2)').click();
  await expect(teacher.getByRole('button', { name: 'Delete cluster 2' })).toBeVisible();
  const repair =
    'systemctl restart docker; docker run --rm busybox cat /etc/hostname >/dev/null && cat work';
  await choose('Yes, resume cluster 1');
  expect(await run(page, `rm /etc/docker/daemon.json; ${repair}`)).toContain('of Ada');
  await choose('Yes, resume cluster 2');
  await type(page, 'node1', 'rm big rest; echo gone$?', 'gone0');
  expect(await run(page, repair)).toContain('of Bob');

  await run(page, 'head -c 700M /dev/zero >big; sync');
  for (const each of [page, teacher]) await each.goto('about:blank');
  await endLesson();
  await start([...ONLINE, ...largeCache()]);
  await join(teacher, 'teacher', 1);
  await prompt(teacher);
  await useUpDisk(teacher);
  await choose('No, I’m a different student');
  await expect(page.getByText(NO_ROOM).first()).toBeVisible();
  await teacher.getByRole('button', { name: 'Class', exact: true }).click();
  await expect(teacher.getByText(/no disk space for new clusters/)).toBeVisible();
  await teacher.getByText('Powered off and kept (2)').click();
  await teacher.getByRole('button', { name: 'Delete cluster 2' }).click();
  await confirmWith(teacher, 'Delete');
  await expect(teacher.getByText('Powered off and kept (1)')).toBeVisible();
  await expect(teacher.getByText(/no disk space for new clusters/)).toBeHidden();
  await page.reload();
  expect(await run(page, 'cat work')).toContain('No such file');
  await teacher.context().close();
});
