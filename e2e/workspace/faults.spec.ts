/** Browser tests for contained internal errors: how the page reports them, and what keeps working. */
import { expect, test, type Page } from '@playwright/test';
import about from '../../package.json' with { type: 'json' };
import { accessible } from '../helpers/accessible.ts';
import { listenToCluster, plantFaults, plantScreen } from '../helpers/faults.ts';
import { enter, front, openPage, prompt, shows } from '../helpers/terminal.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { openView } from '../helpers/views.ts';
import { setScreen } from '../helpers/screen.ts';

const MYSQL = { scope: 'program', where: 'mysql', message: 'nested too deeply' } as const;
const MACHINE = { scope: 'machine', where: 'node2', message: 'a route has its device' } as const;

const SIZES = [
  ['desk', 1440, 900],
  ['small', 1024, 768],
  ['phone', 390, 844],
] as const;

/** Returns the clipboard's text, as another program would receive it on paste. */
async function pasted(page: Page): Promise<string> {
  await page.context().grantPermissions(['clipboard-read']);
  return page.evaluate(() => navigator.clipboard.readText());
}

test('a program that ends with an internal error is reported in one unobtrusive line', async ({
  page,
}) => {
  await listenToCluster(page);
  await openPage(page);
  await prompt(page);
  const line = page.locator('.fault-line');
  const canvas = await page.locator('[data-picture]').boundingBox();
  await plantFaults(page, 'node2', [MYSQL]);
  await expect(line).toContainText('mysql on node2 stopped because of a bug in Drydock.');
  // The layout doesn't shift under the pointer, and the terminal keeps keyboard focus.
  expect(await page.locator('[data-picture]').boundingBox()).toEqual(canvas);
  await enter(page, 'hostname');
  await shows(page, /\nnode1\n/);
  await plantFaults(page, 'node2', [{ ...MYSQL, where: 'redis-server', message: 'no list' }]);
  await expect(line).toContainText('2 errors. The latest: redis-server on node2');
  await line.getByRole('button', { name: 'Copy bug report' }).click();
  await expect(line.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await pasted(page)).toMatch(
    /^Drydock \d+\.\d+\.\d+, simulated .*\nmysql on node2 .*: nested too deeply\n.*\nRun: http.*#run=/,
  );
  await line.getByRole('button', { name: 'Dismiss this notice' }).click();
  await expect(line).toBeEmpty();

  await chooseFromMenu(page, 'Help');
  const help = page.getByRole('dialog', { name: 'Help' });
  await expect(help.getByRole('heading', { name: `Drydock ${about.version}` })).toBeVisible();
  await expect(help).toContainText('isn’t affiliated with Docker');
  const links = process.env['DRYDOCK_REPOSITORY'] ? 1 : 0;
  await expect(help.getByRole('link', { name: 'Report a bug' })).toHaveCount(links);
  await help.getByRole('button', { name: 'Copy bug report' }).click();
  await expect(help.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await pasted(page)).toContain(`Drydock ${about.version}, simulated`);
});

test('a crashed node reports the crash and powers on with one click', async ({ page }) => {
  await listenToCluster(page);
  await openPage(page);
  await prompt(page);
  await crash(page);
  const machine = page.locator('.machine[data-crashed="true"]');
  await expect(machine).toContainText('node2');
  await front(page, 'node2');
  await expect(page.locator('.crash')).toContainText('node2 crashed because of a bug');
  await expect(page.getByRole('tab', { name: /^node2\b.*crashed/ })).toBeVisible();
  await accessible(page);
  await machine.getByRole('button', { name: 'Power on' }).click();
  await expect(machine).toHaveCount(0);
  await expect(page.locator('.crash')).toHaveCount(0);
  await expect(page.locator('.machine[data-power="off"]')).toHaveCount(0);
  await front(page, 'node1');
  await enter(page, 'hostname');
  await shows(page, /\nnode1\n/);
});

test('takes screenshots of internal errors', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await listenToCluster(page);
  await openPage(page);
  await expect(page.locator('.machine')).toHaveCount(3);
  await crash(page);
  await plantFaults(page, 'node1', [MYSQL]);
  await front(page, 'node2');
  for (const [size, width, height] of SIZES) {
    await setScreen(page, { width, height });
    if (size === 'phone') await page.getByRole('button', { name: 'Cluster' }).click();
    for (const theme of ['light', 'dark']) {
      await chooseFromMenu(page, `Switch to ${theme} theme`);
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
      // Skip the axe accessibility check, which would take most of this test's time. Another test runs it.
      await page.screenshot({ path: `test-results/fault-${size}-${theme}.png` });
    }
    if (size === 'phone') await page.getByRole('button', { name: 'Terminal', exact: true }).click();
    await expect(page.locator('.crash')).toBeVisible();
    await page.screenshot({ path: `test-results/fault-${size}-terminal.png` });
  }
});

async function crash(page: Page): Promise<void> {
  await page.keyboard.press('Control+Shift+K');
  await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused();
  await page.keyboard.type('power off: node2');
  await page.keyboard.press('Enter');
  await expect(page.locator('.machine[data-power="off"]')).toContainText('node2');
  await plantFaults(page, 'node2', [MACHINE]);
  await expect(page.locator('.machine[data-crashed="true"]')).toBeVisible();
}

test("a view that fails to render doesn't affect the others", async ({ page }) => {
  await listenToCluster(page);
  await openPage(page);
  await prompt(page);
  await openView(page, 'Raft');
  // Inject a Raft state without a log, so that any component that renders the log throws.
  await plantScreen(page, 'node3', { raft: { role: 'leader', term: 1, members: [] } });
  await expect(page.locator('.boundary')).toContainText('because of a bug in Drydock');
  await page.screenshot({ path: 'test-results/fault-view.png' });
  await openView(page, 'Layers');
  await expect(page.locator('.boundary')).toHaveCount(0);
  await page.getByRole('tab', { name: /^node1/ }).click();
  await enter(page, 'hostname');
  await shows(page, /\nnode1\n/);
});
