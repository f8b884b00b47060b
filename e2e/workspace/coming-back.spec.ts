/** Browser tests of what stays and what closes when the user changes the view, reloads or follows a wrong link. */
import { expect, test, type Page } from '@playwright/test';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, speed, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

test.beforeEach(skipPreloading);

const run = (page: Page, line: string) => type(page, 'node1', `${line}; echo ok$?`, 'ok0');

test('a reload keeps the colors of images', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await speed(page, '10×');
  await run(page, 'docker run -d --name old nginx');
  await expect(page.locator('[data-object="container:old"]')).toBeVisible();
  await run(page, 'docker rm -f old; docker rmi nginx; docker run -d --name cache redis');
  const cache = page.locator('[data-object="container:cache"]');
  await expect(cache).toHaveAttribute('style', /--service-1/);
  await page.reload();
  await expect(cache).toHaveAttribute('style', /--service-1/);
});

test('Raft’s details close with their view, and Escape closes the inspector', async ({ page }) => {
  await openPage(page, '/?nodes=3&managers=3');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await openView(page, 'Raft');
  await page.getByRole('button', { name: 'Raft details' }).click();
  await expect(inspector).toBeVisible();
  await openView(page, 'Overview');
  await expect(inspector).toHaveCount(0);
  await page.locator('.node-box strong').first().click();
  await expect(inspector).toBeVisible();
  await openView(page, 'Gossip');
  await page.keyboard.press('Escape');
  await expect(inspector).toHaveCount(0);
});

test('the menu of a wall between groups is about no single link', async ({ page }) => {
  await openPage(page, '/?nodes=3&managers=3');
  await run(page, 'chaos partition node1');
  await page
    .getByRole('button', { name: /^Partition between/ })
    .click({ position: { x: 4, y: 4 } });
  await expect(page.getByRole('menuitem').first()).toContainText('Reconnect');
  await expect(page.getByRole('menu')).not.toContainText(/chaos delay node/);
});

test('a link to an unknown lab opens the catalog’s search, and no step', async ({ page }) => {
  await openPage(page, '/?lab=99-volumes&step=3');
  await expect(page.getByRole('searchbox', { name: 'Search labs' })).toHaveValue('volumes');
  await expect(page.getByRole('region', { name: 'Search results' })).toContainText('Volumes');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(page.locator('.catalog')).toHaveCount(0);
  await expect(page.locator('.guide-progress')).toHaveCount(0);
});
