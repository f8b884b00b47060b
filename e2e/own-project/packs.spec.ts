/** Browser test: npm packages are downloaded when a node installs them, and cached in the browser. */
import { expect, test } from '@playwright/test';
import { readGolden } from '../../src/testing/compatibility/golden.ts';
import { serveSlowly } from '../../tools/slow-site.ts';
import { Site } from '../helpers/site.ts';
import { openPage, type } from '../helpers/terminal.ts';

test.use({ serviceWorkers: 'allow' });

test('a package is downloaded once, and a failed download fails its command', async ({ page }) => {
  const site = new Site();
  await site.open();
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await openPage(page, `${site.address}?nodes=1`);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  const install = (name: string) =>
    `docker run --rm -w /app node:20-alpine sh -c "npm install ${name} && node -p 'typeof require(\\"${name}\\")'" 2>&1 | grep -v notice`;
  await type(page, 'node1', install('cors'), /added 3 packages[^]*function/);
  await site.close();
  await type(page, 'node1', install('cors'), /added 3 packages[^]*function/);
  await type(
    page,
    'node1',
    install('lodash'),
    /request to \/lodash failed, reason: the download from the Drydock site failed/,
  );
  await type(page, 'node1', 'docker ps -q | wc -l', /^0$/m);
  expect(asked.filter((address) => /packs\/cors/.test(address)).length).toBeLessThan(3);
});

test('the first import of a CPython module works offline', async ({ page }) => {
  const site = new Site();
  await site.open();
  await openPage(page, `${site.address}?nodes=1`);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  await site.close();
  await page.reload();
  const command = 'docker run --rm python:3.12-alpine python -m calendar 2024 2';
  await type(page, 'node1', command, /February 2024/);
});

for (const [what, withheld, message] of [
  ['pack', /\/packs\/express/, /The pack \S+ couldn’t be downloaded/],
  ['simulator build', /\/machines\//, /simulator version couldn’t be loaded/],
] as const)
  test(`a replay on an archived build says that the site lacks its ${what}`, async ({ page }) => {
    const site = await serveSlowly('dist', Infinity);
    site.withheld = withheld;
    try {
      const { search, hash } = new URL(readGolden('332bc3f9', '03-npm-express/link.txt'));
      await openPage(page, site.address + search + hash);
      await expect(page.getByText(message)).toBeVisible({ timeout: 60_000 });
    } finally {
      site.close();
    }
  });
