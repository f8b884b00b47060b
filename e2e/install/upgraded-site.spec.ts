/**
 * A site that 1.5.0 wrote is updated in place, under a browser that has it cached. The test builds that release,
 * unless DRYDOCK_1_5 names a checkout of it that is already packaged.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { GOLDEN_LINKS } from '../helpers/golden-links.ts';
import { Installed, ROOT } from '../helpers/installed.ts';
import { replayedHash } from '../helpers/replayed-hash.ts';
import { Site } from '../helpers/site.ts';
import { openPage, type } from '../helpers/terminal.ts';

const RELEASE = '1cfe2aefe';

test.skip(
  spawnSync('git', ['cat-file', '-e', RELEASE], { cwd: ROOT }).status !== 0,
  'A shallow clone lacks the release.',
);
test.describe.configure({ timeout: 1_200_000 });
test.use({ serviceWorkers: 'allow' });

let installed: Installed;
test.beforeEach(() => {
  installed = new Installed();
});
test.afterEach(() => installed.remove());

function buildRelease(): string {
  const clone = installed.clone();
  execFileSync('git', ['checkout', '--quiet', RELEASE], { cwd: clone });
  installed.npm(clone, 'run --silent package');
  return clone;
}

test('a page that 1.5.0 cached works with the updated site, and then updates', async ({
  page,
  context,
}) => {
  const folder = join(installed.folder, 'site');
  const writeWith = (root: string) =>
    installed.node(join(root, 'src/bin/command.js'), 'site', folder);
  installed.installTarball(installed.pack(ROOT, '--ignore-scripts'));
  writeWith(process.env['DRYDOCK_1_5'] ?? buildRelease());
  const site = new Site(folder);
  await site.open();
  try {
    await openPage(page, `${site.address}?nodes=1`);
    await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
    const entry = (each = page) => each.locator('script[type=module]').first().getAttribute('src');
    const cached = await entry();
    await type(page, 'node1', 'echo precious > work');

    writeWith(installed.root);
    site.read(folder);
    // The cached page asks the updated site for files that it hasn't used yet.
    await type(
      page,
      'node1',
      'docker run --rm -w /app node:20-alpine npm i pg',
      /added \d+ packages/,
    );
    const { fragment, traceHash } = GOLDEN_LINKS.find(({ name }) => name.endsWith('npm-express'))!;
    const other = await context.newPage();
    expect(await replayedHash(other, site.address + fragment)).toBe(traceHash);
    expect(await entry(other)).toBe(cached);

    await page.bringToFront();
    await page.getByRole('button', { name: 'Update now' }).click({ timeout: 120_000 });
    await expect.poll(() => entry().catch(() => cached)).not.toBe(cached);
    await type(page, 'node1', 'cat work', '\nprecious\n');
  } finally {
    await site.close();
  }
});
