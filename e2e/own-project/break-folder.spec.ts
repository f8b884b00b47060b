/** Browser test of the way from a dropped folder to a store's failure. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { dropFolder } from '../helpers/folder-drop.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { setScreen } from '../helpers/screen.ts';
import { openPage, prompt } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const FILES = Object.fromEntries(
  ['Dockerfile', 'store.js'].map((name) => [name, readFileSync(`docs/store/${name}`, 'utf8')]),
);

test('a dropped store gets a reason, and with its options a failure', async ({ page }) => {
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const panel = page.getByRole('region', { name: 'Break it' });
  await setScreen(page, { width: 1366, height: 657 });
  await openPage(page, '/?nodes=1');
  await prompt(page);

  await test.step('Search says what a store needs', async () => {
    await page.keyboard.press('Control+Shift+K');
    await page.getByRole('combobox', { name: 'Search' }).fill('break it');
    await page.getByRole('option', { name: /test a replicated store/ }).click();
    await expect(panel).toContainText('A store needs 3 to 7 nodes');
  });

  await dropFolder(page, 'store', FILES);
  await click('Break it as a replicated store');
  await expect(panel).toContainText('keeps exiting', { timeout: 60_000 });
  await expect(panel).toContainText("reading 'split'");

  await click('Options');
  const variables = page.getByLabel('Variables');
  await variables.fill('PEERS={pears}');
  await variables.press('Tab');
  await page.getByRole('dialog').getByRole('button', { name: 'Break it' }).click();
  await expect(page.getByRole('alert')).toContainText("{pears} isn't a placeholder");
  await accessible(page);
  await variables.fill('PEERS={peers}');
  await page.getByLabel('Promise').selectOption('agreement');
  await page.getByLabel('Port').press('Enter');
  await expect(panel.getByRole('heading')).toContainText('still disagreed', { timeout: 120_000 });

  await test.step('a second drop keeps the options', async () => {
    await dropFolder(page, 'store', FILES);
    await click('Break it as a replicated store');
    await click('Options');
    await expect(variables).toHaveValue('PEERS={peers}');
    await page.keyboard.press('Escape');
    await panel.getByRole('button', { name: 'Stop' }).click();
    await expect(panel).toContainText('Search stopped');
  });
});
