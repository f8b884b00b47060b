/**
 * Browser tests for the output of `drydock site`: a folder for any web server, and a single file that needs
 * no server.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, type Page } from '@playwright/test';
import { pressEverything } from '../helpers/everything.ts';
import { choose, expectFirstStep, expectLanguage } from '../helpers/language-steps.ts';
import { findsSection, openTeachersGuide } from '../helpers/manual.ts';
import { Site } from '../helpers/site.ts';
import { openPage, shows, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

/** Run the nodes in dedicated Web Workers, as on a computer with many CPUs. */
const QUERY = '?host=worker';

let folder: string;
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'drydock-site-'));
});
test.afterEach(() => rmSync(folder, { recursive: true }));

const write = (...args: readonly string[]) =>
  execFileSync(process.execPath, ['src/bin/command.js', 'site', ...args], {
    encoding: 'utf8',
  });

/** Records the URLs that the page requests from the network or from disk. */
function listen(page: Page): { readonly asked: string[]; readonly failed: string[] } {
  const asked: string[] = [];
  const failed: string[] = [];
  const isOutside = (address: string) => !/^(blob|data|about):/.test(address);
  page.on('request', (request) => isOutside(request.url()) && asked.push(request.url()));
  page.on('requestfailed', (request) => failed.push(request.url()));
  page.on('response', (answer) => answer.status() >= 400 && failed.push(answer.url()));
  return { asked, failed };
}

/** All files under a folder, with their contents. */
function filesOf(place: string): ReadonlyMap<string, string> {
  const entries = readdirSync(place, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  const paths = files.map((file) => relative(place, join(file.parentPath, file.name))).toSorted();
  return new Map(paths.map((path) => [path, readFileSync(join(place, path), 'base64')]));
}

test('the folder works under any path of a web server', async ({ page }) => {
  // An update keeps the teacher's own files.
  write(folder);
  writeFileSync(join(folder, 'manual/handout.pdf'), '');
  expect(write(folder)).toMatch(/\d+ files \([\d.]+ MB\)/);
  // The folder has the same files as the built page. Another test (offline.spec.ts) opens all of the page's
  // lazy-loaded parts from a subfolder.
  const built = filesOf('dist');
  const written = filesOf(folder);
  expect(written.has('manual/handout.pdf')).toBe(true);
  const other = [...built].filter(([path, text]) => written.get(path) !== text);
  expect(other.filter(([path]) => !path.startsWith('.vite'))).toEqual([]);
  const site = new Site(folder);
  await site.open();
  try {
    const { asked, failed } = listen(page);
    await openPage(page, site.address + QUERY);
    await type(page, 'node1', 'docker swarm init', 'join-token manager');
    await openView(page, 'Raft');
    await expect(page.getByRole('tabpanel', { name: 'Raft' })).toContainText('Leader');
    await choose(page, 'pt-BR');
    expect(asked.filter((address) => !address.startsWith(site.address))).toEqual([]);
    expect(failed).toEqual([]);
  } finally {
    await site.close();
  }
});

test('the single-file page needs no server', async ({ page }) => {
  const file = join(folder, 'drydock.html');
  write('--single', file);
  const { asked, failed } = listen(page);
  const address = pathToFileURL(file).href + QUERY;
  await openPage(page, address);
  await pressEverything(page);
  const install = (name: string) => `npm install ${name} 2>&1 | grep -E "added|reason"`;
  const both = `${install('express@4 express-5@npm:express@5')}; ${install('mongoose')}`;
  await type(
    page,
    'node1',
    `docker run --rm -w /app node:20-alpine sh -c '${both}'`,
    /added \d+ packages/,
  );
  await shows(page, /failed, reason: the single-file page includes only/);
  const calendar = 'docker run --rm python:3.12-alpine python -m calendar 2024 2';
  await type(page, 'node1', calendar, /February 2024/);
  await findsSection(await openTeachersGuide(page));
  expect(asked).toEqual([address]);
  expect(failed).toEqual([]);
});

test('the single-file page has every language', async ({ page }) => {
  const file = join(folder, 'drydock.html');
  write('--single', file);
  const { asked } = listen(page);
  const lab = '02-images-in-layers';
  const address = `${pathToFileURL(file).href}?lab=${lab}&lang=es`;
  await openPage(page, address);
  await expectLanguage(page, 'es');
  for (const language of ['pt-BR', 'zh-CN']) {
    await choose(page, language);
    await expectFirstStep(page, language, lab);
  }
  expect(asked).toEqual([address]);
});
