/**
 * Browser tests for offline use: after a first visit, and after the server gets a newer version of the page.
 */
import { expect, test, type Page } from '@playwright/test';
import { addMachine, pressEverything } from '../helpers/everything.ts';
import { Site } from '../helpers/site.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

/**
 * Matches the main script's name after `Site.update` has appended "N" to its hash. The length is checked
 * because the original hash may also end in "N".
 */
const UPDATED = /index-[\w-]{8}N\.js/;

test.use({ serviceWorkers: 'allow' });

let site: Site;
test.beforeEach(async () => {
  site = new Site();
  await site.open();
});
test.afterEach(() => site.close());

/** Waits until the browser has cached all of the page's files. */
async function isKept(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
}

/** The files to cache, as listed by the service worker itself. */
async function filesToKeep(page: Page): Promise<readonly string[]> {
  const script = await page.evaluate(async () => (await fetch('./sw.js')).text());
  return JSON.parse(/"files":(\[[^\]]*\])/.exec(script)![1]!) as string[];
}

const missing = (page: Page, files: readonly string[]) =>
  page.evaluate(async (all) => {
    const come = await Promise.all(all.map((file) => fetch(`./${file}`).then(({ ok }) => ok)));
    return all.filter((_file, i) => !come[i]);
  }, files);

test('once opened, the page works without its server', async ({ page }) => {
  await openPage(page, `${site.address}?nodes=3`);
  await isKept(page);
  await site.close();
  const failed: string[] = [];
  page.on('requestfailed', (request) => failed.push(request.url()));
  // Run the nodes in dedicated Web Workers, as on a computer with many CPUs.
  await page.goto(`${site.address}?nodes=3&host=worker`);
  await prompt(page);
  await pressEverything(page);
  expect(await page.evaluate(() => document.fonts.check('13px "Inter Variable"', 'a'))).toBe(true);
  expect(failed).toEqual([]);
});

test('after a visit to only the first page, a lab opens without the server', async ({ page }) => {
  await openPage(page, site.address);
  await isKept(page);
  await site.close();
  await page.getByRole('link', { name: 'Start the first lab' }).click();
  await expect(page.locator('.guide-body h1')).toHaveText('Run a container');
  await type(page, 'node1', 'docker run -d nginx && echo $((6 * 7))', '\n42\n');
});

test('a newer version of the page waits until the user asks for it', async ({ page, context }) => {
  await openPage(page, `${site.address}?host=worker`);
  await isKept(page);
  const files = await filesToKeep(page);
  await type(page, 'node1', 'echo precious > work');
  site.update();
  const other = await context.newPage();
  await openPage(other, `${site.address}?host=worker`);
  // A page checks for updates once it is ready, which takes longer in a background tab.
  await prompt(other);
  await page.bringToFront();
  const note = page.getByText('A new version is available.');
  await expect(note).toBeVisible();
  await page.screenshot({ path: 'test-results/update.png' });
  // All lazy chunks still come from the build that this page was loaded from.
  expect(files.length).toBeGreaterThan(50);
  expect(await missing(page, files)).toEqual([]);
  await openView(page, 'Raft');
  await expect(page.getByRole('tabpanel', { name: 'Raft' })).not.toBeEmpty();

  const script = (each: Page) => each.locator('script[type=module]').first().getAttribute('src');
  expect(await script(page)).not.toMatch(UPDATED);
  await page.getByRole('button', { name: 'Update now' }).click();
  await expect.poll(() => script(page).catch(() => '')).toMatch(UPDATED);
  await type(page, 'node1', 'cat work', '\nprecious\n');
  await expect(note).toHaveCount(0);
  // The other tab stays on the old version and keeps working.
  await other.bringToFront();
  expect(await script(other)).not.toMatch(UPDATED);
  await addMachine(other);

  site.becomeBackend();
  await other.goto(`${site.address}?join=token`);
  await expect(other).toHaveURL(site.address);
  await expect(other.locator('html')).toHaveAttribute('data-backend', 'rooms');
});
