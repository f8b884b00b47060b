/** Browser tests for `git clone` of a real repository. GitHub is a loopback mock on another origin. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { button, downloaded } from '../helpers/class-steps.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, shows, type } from '../helpers/terminal.ts';

const DOCKERFILE = 'FROM alpine\nCMD echo from the repository\n';
const LESSON = `# Week 1

Get the code, and build it:

    $ git clone https://github.com/teacher/app
    $ docker build -q -t app app && docker run app
`;
const size = DOCKERFILE.length;
const sha = createHash('sha1').update(`blob ${size}\0${DOCKERFILE}`).digest('hex');
const FILE = '/teacher/app/HEAD/Dockerfile';
const BODIES: Readonly<Record<string, string>> = {
  '/week1.md': LESSON,
  '/repos/teacher/app/git/trees/HEAD?recursive=1': JSON.stringify({
    tree: [{ path: 'Dockerfile', mode: '100644', size, sha }],
  }),
  '/teacher/app/main/Dockerfile': DOCKERFILE,
};

let asked: IncomingMessage[];
/** The response for `FILE`, which the test sends once it has seen the progress. */
let held: ServerResponse | undefined;
const mock = createServer((request, response) => {
  // The lesson and its course's navigation are in the top folder.
  if (request.url!.lastIndexOf('/') > 0) asked.push(request);
  response.setHeader('access-control-allow-origin', '*');
  const body = BODIES[request.url!];
  if (request.url === FILE) held = response;
  else response.writeHead(body === undefined ? 404 : 200).end(body);
});
const origin = () => `http://127.0.0.1:${(mock.address() as AddressInfo).port}`;
const question = (page: Page) => page.getByRole('dialog', { name: 'Download from GitHub' });

test.beforeEach(skipPreloading);
test.beforeEach(async ({ context }) => {
  [asked, held] = [[], undefined];
  await once(mock.listen(0, '127.0.0.1'), 'listening');
  await context.route(/^https:/, (route) => route.abort());
  await context.addCookies([{ name: 'login', value: 'ann', url: origin() }]);
  await context.addInitScript((to) => {
    const own = fetch;
    window.fetch = (url, options) =>
      own(typeof url === 'string' ? url.replace(/^https:\/\/[^/]+/, to) : url, options);
  }, origin());
});
test.afterEach(() => mock.close().closeAllConnections());

test('a lesson clones and builds, and its run replays offline', async ({ page, browser }) => {
  await openPage(page, `/?lab=${origin()}/week1.md`);
  await prompt(page);
  const run = page.getByRole('button', { name: /^Run.* on node1/ });
  await expect(page.getByText('Of 2 commands, 0 work here.')).toBeVisible();
  await expect(question(page)).toBeHidden();
  await run.first().click();
  await expect(question(page)).toContainText('teacher/app');
  expect(asked).toEqual([]);
  await button(page, 'Allow').click();
  await expect(page.getByRole('dialog', { name: /^Downloading/ })).toContainText('0 of 1');
  await accessible(page);
  await expect.poll(() => held !== undefined).toBe(true);
  held!.end(DOCKERFILE);
  await shows(page, 'Receiving objects');
  await prompt(page);
  await run.last().click();
  await shows(page, '\nfrom the repository');
  await expect(page.getByText('Of 2 commands, 2 work here.')).toBeVisible();
  const credentials = asked.map(({ headers }) => headers.cookie ?? headers.referer);
  expect(credentials).toEqual([undefined, undefined, undefined]);
  await button(page, 'Share').click();
  const buffer = await downloaded(page, 'Save as a file');
  await page.close();

  // A new profile, which can reach only Drydock's own files.
  const later = await browser.newPage();
  await later.route(new RegExp(`^https:|^${origin()}/`), (route) => route.abort());
  await openPage(later);
  await chooseFromMenu(later, 'My runs');
  const runs = later.getByRole('dialog', { name: 'My runs' });
  await runs
    .locator('[type=file]')
    .setInputFiles({ name: 'run.txt', mimeType: 'text/plain', buffer });
  await runs.locator('.runs-name').first().click();
  await shows(later, '\nfrom the repository');
  await later.close();
});

test('the order is snapshot, GitHub, reduced copy', async ({ page }) => {
  await page.route('**/snapshots/*', (route) =>
    route.fulfill({ path: `e2e/golden/snapshot-1/${basename(route.request().url())}` }),
  );
  await openPage(page, '/?nodes=1');
  const clone = (rest: string, expected?: string) =>
    type(page, 'node1', `git clone https://github.com/${rest}`, expected);
  await clone('teacher/todo; ls todo', 'compose.yaml');
  await clone('dockersamples/example-voting-app', 'this is a reduced copy');
  await clone('dockersamples/todo-list-app');
  await button(page, 'Block').click();
  await shows(page, 'this is a reduced copy');
  expect(asked).toEqual([]);
  await clone('teacher/app; ls app');
  await button(page, 'Allow').click();
  await button(page, 'Cancel').click();
  await shows(page, /canceled[^]*No such file/);
});
