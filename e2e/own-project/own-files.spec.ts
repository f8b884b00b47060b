/** Browser tests for importing and exporting files: packages, large runs and lab progress. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { gzipSync, strToU8, zipSync } from 'fflate';
import { writeTar } from '../../src/lib/go-compat/index.ts';
import { accessible } from '../helpers/accessible.ts';
import { replacementOf } from '../helpers/first-edition.ts';
import { drop } from '../helpers/folder-drop.ts';
import { openPage, prompt, speed, type } from '../helpers/terminal.ts';
import { chooseFromMenu, openTool } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const ONE = '/?nodes=1';
const META = { type: 'file', mode: 0o644, uid: 0, gid: 0, mtimeSeconds: 0 } as const;

const TARBALL = gzipSync(
  writeTar([
    { ...META, name: 'package/package.json', data: strToU8('{"name":"mine","version":"1.3.0"}') },
    { ...META, name: 'package/index.js', data: strToU8('module.exports = "from the tarball";') },
  ]),
);

const WHEEL = zipSync({
  'mine.py': strToU8('origin = "from the wheel"\n'),
  'mine-1.0.dist-info/METADATA': strToU8('Metadata-Version: 2.1\nName: mine\nVersion: 1.0\n'),
  'mine-1.0.dist-info/WHEEL': strToU8('Wheel-Version: 1.0\nTag: py3-none-any\n'),
});

/** A git bundle whose changelog has headings, like a lab. */
function gitBundle(): Uint8Array {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'drydock-bundle-'));
  const cwd = temporary.path;
  const git = (line: string) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...line.split(' ')], { cwd });
  writeFileSync(join(cwd, 'CHANGELOG.md'), '# Changes\n\n## 1.0\n\nFirst release.\n');
  writeFileSync(join(cwd, 'origin.txt'), 'from the bundle\n');
  for (const line of ['init -q -b main', 'add .', 'commit -qm first']) git(line);
  return git('bundle create -q - HEAD main');
}

async function dropFile(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  await drop(page, 'files', { [name]: bytes }, name);
  await expect(page.getByText(`node1: copied to /root/${name}`)).toBeVisible();
}

async function downloadBy(button: Locator): Promise<Buffer> {
  const [download] = await Promise.all([button.page().waitForEvent('download'), button.click()]);
  return readFileSync(await download.path());
}

test('a dropped tarball, wheel and git bundle can be installed', async ({ page }) => {
  await openPage(page, ONE);
  await prompt(page);
  await speed(page, 'max');
  await dropFile(page, 'mine-1.3.0.tgz', TARBALL);
  await dropFile(page, 'mine-1.0-py3-none-any.whl', WHEEL);
  await dropFile(page, 'lib.bundle', gitBundle());

  const run = (image: string, script: string) =>
    `docker run --rm -v /root:/app -w /app ${image} sh -c '${script}'`;
  const npm = 'npm install ./mine-1.3.0.tgz && node -p "require(\\"mine\\")"';
  await type(page, 'node1', run('node:20-alpine', npm), '\nfrom the tarball\n');
  const pip = 'pip install ./mine-1.0-*.whl && python -c "import mine; print(mine.origin)"';
  await type(page, 'node1', run('python:3.12-alpine', pip), '\nfrom the wheel\n');
  await type(page, 'node1', 'git clone lib.bundle && cat lib/origin.txt', '\nfrom the bundle\n');
});

test('a run that is too large for a link is shared as a file, which opens', async ({ page }) => {
  await openPage(page, ONE);
  await prompt(page);
  await dropFile(page, 'noise.bin', randomBytes(1_600_000));
  await openTool(page, 'Share');
  await expect(page.getByText('too large for a link')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Copy the link' })).toBeDisabled();
  const text = String(await downloadBy(page.getByRole('button', { name: 'Save as a file' })));
  await page.keyboard.press('Escape');

  await chooseFromMenu(page, 'My runs');
  const runs = page.getByRole('dialog', { name: 'My runs' });
  const importText = (content: string) => {
    const buffer = Buffer.from(`\ufeff${content}\r\n`, 'utf16le');
    return runs.getByLabel('Import').setInputFiles({ name: 'big.txt', mimeType: '', buffer });
  };
  await importText(text.slice(0, 5000));
  await expect(runs.getByRole('alert')).toContainText('cut off');
  await importText(text);
  const reloaded = page.waitForEvent('load');
  await runs.getByRole('button', { name: 'big', exact: true }).click();
  await reloaded;
  await type(page, 'node1', 'wc -c noise.bin', '1600000 noise.bin');
});

test('lab progress is imported, continued and exported', async ({ page }) => {
  const file = 'src/ui/guide/progress/testdata/progress-v1.json';
  await openPage(page, '/?lab=01-first-container#labs');
  const catalog = page.getByRole('dialog', { name: 'Labs' });
  await catalog.getByLabel('Import progress').setInputFiles('package.json');
  await expect(catalog.getByRole('alert')).toContainText('it is not a lab progress file');
  await catalog.getByLabel('Import progress').setInputFiles(file);
  for (const name of ['Here for Raft and gossip', 'Challenges']) {
    await catalog.getByRole('tab', { name }).click();
    await expect(catalog.getByText(/^1 of \d+ done$/)).toBeVisible();
  }
  await accessible(page);
  const exported = await downloadBy(catalog.getByRole('button', { name: 'Export progress' }));
  expect(JSON.parse(String(exported))).toMatchObject({
    version: 2,
    labs: { '03-quorum': { isDone: true }, '24-dead-leader': { isDone: true, fewest: 3 } },
  });

  // The lab is already open behind the catalog, on its first step.
  await catalog.getByRole('link', { name: 'Continue where you left off' }).click();
  await page.getByRole('button', { name: 'Jump ahead anyway' }).click();
  await expect(
    page.getByRole('heading', { name: replacementOf('01-first-container', 1) }),
  ).toBeVisible();
});
