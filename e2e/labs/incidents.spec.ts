/** Browser tests of incidents and on-call mode. */
import { expect, test } from '@playwright/test';
import { confirmWith } from '../helpers/confirm.ts';
import { mockBackend } from '../helpers/mock-backend.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { enter, openPage } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

test.use({ viewport: { width: 1366, height: 657 } });

const READY = '.guide-next[aria-disabled="false"]';

test('a hint reveals the picture, and a saved run keeps that and its variation', async ({
  page,
}) => {
  await openPage(page, './?lab=31-old-price&variation=5');
  await expect(page.locator('.status-board')).toContainText('tickets running');
  await page.getByRole('button', { name: 'Hint', exact: true }).click();
  await expect(page.locator('.bar-views')).toBeVisible();
  await page.locator('.xterm-helper-textarea').focus();
  await enter(page, 'docker ps');
  await page.waitForFunction('history.state?.drydock?.id');
  await page.evaluate('history.replaceState(history.state, "", "?lab=31-old-price")');
  await page.reload();
  await expect(page.locator(READY)).toBeVisible();
  await expect(page.locator('.guide-body')).toContainText('/srv/tickets');
  await expect(page.locator('.bar-views')).toBeVisible();
});

test('going on call draws an incident that its seed opens again', async ({ page }) => {
  await openPage(page, './?nodes=1#labs');
  await page.getByRole('tab', { name: /^Troubleshooting/ }).click();
  await page.getByRole('button', { name: /^Go on call/ }).click();
  await page.waitForURL(/\?oncall=v3\.\d+&lab=[\w-]+&variation=\d$/);
  const address = page.url();
  const report = await page.locator('.guide-body blockquote').innerText();
  await page.goto(address.split('&')[0]!);
  await expect(page).toHaveURL(address);
  await expect(page.locator('.guide-body blockquote')).toHaveText(report);
  await expect(page.locator('.status-board-cards')).toBeVisible({ timeout: 120_000 });
  await expect(page.locator('.bar-views')).toHaveCount(0);
  await page.goto('./?lab=31-old-price&variation=99');
  await expect(page.locator('.guide-body')).toContainText('must be a number from 1 to 6');
});

test('real nodes are cleared only with consent, and the setup stays folded', async ({ page }) => {
  const heard = await mockBackend(page, 1);
  await page.route('/reset?*', (route) => {
    if (route.request().method() === 'POST') heard.push('reset');
    return route.fulfill({ json: { isNeeded: !heard.includes('reset') } });
  });
  await openPage(page, '/?nodes=1&lab=36-rollback-failed');
  const request = page.locator('.guide-body [role="alert"]');
  await expect(page.getByText('Clearing deletes everything')).toBeVisible();
  await expect(request).toBeHidden();
  expect(heard).toEqual([]);
  await page.getByRole('button', { name: 'Clear the nodes' }).click();
  await confirmWith(page, 'Delete everything');
  await expect(request).toContainText('breaks something');
  await expect(request.getByText('docker secret rm')).toBeHidden();
  expect(heard).toEqual(['reset']);
  await request.getByRole('button', { name: 'Allow setup' }).click();
  await expect.poll(() => heard.join()).toMatch(/swarm init.*secret rm/s);
});
