/** Browser tests for lessons in ordinary Markdown, which do nothing until the learner asks. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { drop } from '../helpers/folder-drop.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, shows, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const WEEK = readFileSync('e2e/golden/lesson-1/week3.md', 'utf8');
const ADDRESS = 'http://labs.test/week3.md';
/** The files that could make the page part of a course. */
const COURSE_FILE = /^http:\/\/labs\.test\/(mkdocs|SUMMARY|_sidebar|\.pages|\.nav|readme|_?index)/i;
const HTML = `
![spy](http://other.test/a.png) <img src="http://other.test/b.png"> [link](javascript:void(0))
<script src="http://labs.test/c.js"></script> <iframe src="http://labs.test/d"></iframe>
`;

test('a pasted address opens as a lab', async ({ page }) => {
  const asked: string[] = [];
  await page.route('http://*.test/**', (route) => {
    asked.push(route.request().url());
    const status = route.request().url() === ADDRESS ? 200 : 404;
    return route.fulfill({
      status,
      body: WEEK + HTML,
      headers: { 'access-control-allow-origin': '*' },
    });
  });
  await openPage(page);
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: 'Labs' }).click();
  await page.getByRole('searchbox', { name: 'Search labs' }).fill(ADDRESS);
  await expect(page.getByRole('link', { name: 'Open the lesson' })).toBeVisible();
  expect(asked).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(page.getByText('Worksheet 3, from week3.md')).toBeVisible();
  await prompt(page);
  await page.getByRole('button', { name: 'Insert on node1' }).click();
  await shows(page, /docker stop <id>\s*$/);
  await page.keyboard.press('Control+u');
  const step = page.getByRole('region', { name: 'Lesson' });
  await expect(step).toContainText('[spy]');
  await expect(step.locator('.prose').locator('img, a, script, iframe')).toHaveCount(0);
  await type(page, 'node1', 'docker -v; docker ps -aq | wc -l', /version 29.*\n0\n/);
  await page.getByRole('button', { name: 'Write it for me' }).click();
  await type(page, 'node1', 'cat app/Dockerfile', /built here/);
  expect(asked.filter((url) => !COURSE_FILE.test(url))).toEqual([ADDRESS]);
});

test('a dropped folder of pages opens as one lab', async ({ page }) => {
  await openPage(page);
  await drop(page, 'course', {
    'week3.md': WEEK,
    'week10.md': '# Later\n\n    docker ps\n\n![Dot](a.svg)',
    'a.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>',
  });
  await expect(page.getByText('Worksheet 3, from week3.md')).toBeVisible();
  await page.getByRole('button', { name: 'Run on node1' }).first().click();
  await shows(page, /Downloaded newer image/);
  await page.getByRole('button', { name: 'Contents' }).click();
  await page.getByRole('menuitem', { name: 'Build an image' }).click();
  await expect(page.getByRole('heading', { name: 'Build an image' })).toBeInViewport();
  await page.getByRole('button', { name: 'Next page' }).click();
  await expect(page.getByRole('heading', { name: 'Later' })).toBeVisible();
  await expect(page.getByRole('img', { name: 'Dot' })).toHaveJSProperty('naturalWidth', 9);
});

test("a page's address opens its course at that page", async ({ page }) => {
  const files: Record<string, string> = {
    '/mkdocs.yml': 'nav:\n  - b.md\n  - a.md',
    '/docs/b.md': '# First\n\n    docker ps',
    '/docs/a.md':
      '# Second\n\n## Part\n\n### Detail\n\n    docker ps\n\n## Second\n\n![Dot](a.svg)',
    '/docs/a.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>',
  };
  await page.route('http://labs.test/**', (route) => {
    const { pathname } = new URL(route.request().url());
    const body = files[pathname];
    const headers = { 'access-control-allow-origin': '*' };
    const contentType = pathname.endsWith('.svg') ? 'image/svg+xml' : 'text/plain';
    return route.fulfill({ status: body ? 200 : 404, body: body ?? '', contentType, headers });
  });
  await openPage(page, '/?lab=http://labs.test/docs/a.md');
  await expect(page.getByText('Page 2 of 2')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Detail', level: 3 })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Second', level: 2 })).toBeVisible();
  await expect(page.getByRole('img', { name: 'Dot' })).toHaveJSProperty('naturalWidth', 9);
});

test('a lesson from a slow server still gets its own cluster', async ({ page }) => {
  await page.route('http://labs.test/**', (route) => route.abort());
  await page.route(ADDRESS, async (route) => {
    await page.locator('.xterm').first().waitFor();
    await route.fulfill({ body: WEEK, headers: { 'access-control-allow-origin': '*' } });
  });
  await openPage(page, `/?lab=${ADDRESS}`);
  await expect(page.getByText('Worksheet 3, from week3.md')).toBeVisible();
  await type(page, 'node1', 'docker -v', /version 29/);
});

test('a project with pages is offered as a lesson, whose links open', async ({ page }) => {
  await openPage(page);
  await drop(page, 'course', {
    'web.md': '# Web\n\n    docker run -dp 81:80 nginx\n\nOpen [the site](http://localhost:81).',
    'CHANGELOG.md': '# Changes\n\nNone.',
    Dockerfile: 'FROM nginx',
  });
  await expect(page.getByText('3 files in /root/course')).toBeVisible();
  await page.getByRole('button', { name: 'as a lesson' }).click();
  await expect(page.getByText('Web, from web.md')).toBeVisible();
  await page.getByRole('button', { name: 'Run on node1' }).click();
  await shows(page, /Downloaded newer image[^]*[0-9a-f]{64}/);
  await prompt(page);
  await page.getByRole('button', { name: 'http://localhost:81' }).click();
  await expect(page.frameLocator('iframe').getByText('Welcome to nginx!')).toBeVisible();
});

test('a command is only typed at the prompt that it belongs at', async ({ page }) => {
  await openPage(page);
  await drop(page, 'course', {
    'a.md': '# Inside\n\n    docker run -it alpine\n    rm -r /opt\n    docker ps',
  });
  const card = (text: string) => page.locator('.command', { hasText: text });
  const run = (text: string) => card(text).getByRole('button', { name: 'Run on node1' }).first();
  await expect(card('rm -r')).toContainText('Inside the container');
  await prompt(page);
  await run('rm -r').click();
  await card('rm -r').getByRole('alert').getByRole('button', { name: 'Run on node1' }).click();
  await shows(page, /\/ #$/);
  await run('rm -r').click();
  await shows(page, /\/ # rm -r \/opt\n\/ #$/);
  await run('docker ps').click();
  await page.getByRole('button', { name: 'Exit and run' }).click();
  await shows(page, /~ # docker ps\nCONTAINER ID/);
  await type(page, 'node1', 'ls -d /opt', /^\/opt$/m);
  await type(page, 'node1', 'docker run -it busybox', /Status: [^]*\/ #$/);
  await run('rm -r').click();
  await expect(card('rm -r').getByRole('alert')).toContainText("a prompt that isn't open");
});

test('a command runs as soon as Ctrl-C has stopped the one before it', async ({ page }) => {
  await openPage(page);
  await drop(page, 'course', {
    'a.md':
      '# Busy\n\n    docker run --init alpine sleep 999\n    docker ps -a --format {{.Status}}',
  });
  const run = page.getByRole('region', { name: 'Lesson' }).getByRole('button', { name: 'Run on' });
  await run.first().click();
  await shows(page, 'Downloaded newer image');
  await run.last().click();
  await expect(page.getByRole('button', { name: 'Waiting…' })).toBeDisabled();
  await page.getByRole('button', { name: 'Press Ctrl-C and run' }).click();
  await shows(page, /\^C\[node1\].*\nExited \(130\) (Less than a|\d) second/);
});
