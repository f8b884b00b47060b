/** Browser tests for the lab catalog: entry points, search and progress. */
import { expect, test, type Page } from '@playwright/test';
import { confirmWith } from '../helpers/confirm.ts';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { chooseFromMenu, chooseStep } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { setScreen } from '../helpers/screen.ts';

test.beforeEach(skipPreloading);

const catalogOf = (page: Page) => page.getByRole('dialog', { name: 'Labs' });
const cardOf = (page: Page, id: string) =>
  page.locator(`.lab-card:has(:is(h2, h3) [href="?lab=${id}"])`);

test('a new visitor finds a lab by path and by search', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: 'Labs' }).click();
  const catalog = catalogOf(page);
  await expect(catalog.getByRole('link', { name: 'Start here' })).toContainText(
    ownLab('01-first-container').title,
  );
  await accessible(page);
  await page.keyboard.type('quorom');
  await expect(catalog.getByRole('status')).toContainText('match “quorum”');
  await page.keyboard.type(' penguin');
  await expect(catalog.getByRole('status')).toContainText('No labs match');
  await catalog.getByRole('button', { name: 'quorum' }).click();
  await expect(cardOf(page, '03-quorum')).toContainText(ownLab('03-quorum').summary!);
  await page.keyboard.press('Escape');
  await catalog.getByRole('tab', { name: 'Know Docker, new to Swarm' }).click();
  await expect(cardOf(page, '91-swarm-review')).toContainText(ownLab('91-swarm-review').title);

  await page.keyboard.press('Control+Shift+K');
  await page.keyboard.type('bind mounts');
  const { title } = ownLab('04-volumes');
  await expect(page.getByRole('option').first()).toContainText(title);
  await page.keyboard.press('Enter');
  await expect(page.locator('.bar-lab')).toHaveText(title);
  await expect(page.locator('.terminal-tab')).toHaveCount(1);
});

test('the catalog remembers progress, on a phone too', async ({ page }) => {
  const { id, steps, requires } = ownLab('02-images');
  await setScreen(page, { width: 390, height: 844 });
  await page.goto(`/?lab=${id}`);
  await chooseStep(page, 2);
  await expect(page.getByRole('heading', { name: steps[1]!.title })).toBeVisible();
  await chooseFromMenu(page, 'All labs');
  await expect(cardOf(page, id)).toContainText(`Step 2 of ${steps.length}`);
  await page.getByRole('searchbox').fill('Dockerfile');
  const first = ownLab(requires![0]!).title;
  await cardOf(page, id).getByRole('link', { name: first }).click();
  await expect(page.locator('.bar-lab')).toHaveText(first);
  await chooseFromMenu(page, 'All labs');
  const catalog = catalogOf(page);
  const back = catalog.getByRole('link', { name: 'Continue where you left off' });
  await accessible(page);
  await back.click();
  await expect(page.locator('.bar-lab')).toHaveText(ownLab(id).title);
  await chooseFromMenu(page, 'All labs');
  await catalog.getByRole('button', { name: 'Reset progress' }).click();
  await confirmWith(page, 'Reset');
  await expect(back).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(catalog).toHaveCount(0);
});
