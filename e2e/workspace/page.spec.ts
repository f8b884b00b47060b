/** Browser tests for the page itself: both themes, a phone and the first clicks, with screenshots for review. */
import { expect, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { setScreen } from '../helpers/screen.ts';

const SIZES = [
  ['desk', 1440, 900],
  ['small', 1024, 768],
  ['phone', 390, 844],
] as const;
const THEMES = ['dark', 'light'] as const;
const FIRST_STEP = ownLab('01-swarm').steps[0]!;

test('first visit at every size, both themes', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'no-preference' });
  await openPage(page, '/?lab=01-swarm');
  await expect(page.getByRole('heading', { name: FIRST_STEP.title })).toBeVisible();
  for (const [size, width, height] of SIZES) {
    await setScreen(page, { width, height });
    await expect(page.getByRole('button', { name: 'Run on node1' })).toBeVisible();
    if (size === 'phone') await page.getByRole('button', { name: 'Cluster' }).click();
    await expect(page.locator('.machine')).toHaveCount(3);
    for (const theme of THEMES) {
      await chooseFromMenu(page, `Switch to ${theme} theme`);
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
      await accessible(page, 'all');
      await page.screenshot({ path: `test-results/first-${size}-${theme}.png` });
    }
  }
});

test('on a phone a lab starts with its text, whichever view it opens', async ({ page }) => {
  await setScreen(page, { width: 390, height: 844 });
  await page.goto('/?lab=15-front-door');
  await expect(
    page.getByRole('heading', { name: ownLab('15-front-door').steps[0]!.title }),
  ).toBeInViewport();
  await page.getByRole('button', { name: 'Cluster' }).click();
  await expect(page.getByRole('button', { name: 'More views' })).toHaveText('Request');
  await expect(page.getByRole('button', { name: 'More views' })).toBeInViewport();
});

test('the first step works with the mouse and shows what it caused', async ({ page }) => {
  await openPage(page, '/?nodes=3&step=1');
  await prompt(page);
  await page.getByRole('button', { name: 'Run on node1' }).click();
  await expect(page.locator('.machine[data-rank="leader"]')).toContainText('node1');
  await expect(page.locator('.check[data-state="done"]')).toHaveCount(FIRST_STEP.checks.length);
  await expect(page.locator('.story')).toContainText('node1 creates a swarm');
  await openView(page, 'Raft');
  await expect(page.getByText('1 manager, majority 1')).toBeVisible();
  await accessible(page);
});

test('one click joins many nodes into a swarm', async ({ page }) => {
  await openPage(page, '/?nodes=7');
  await prompt(page);
  await page.getByRole('button', { name: 'Join all' }).click();
  await expect(page.getByRole('button', { name: 'Join all' })).toBeHidden();
  const count = "docker info --format '{{.Swarm.Nodes}} nodes, {{.Swarm.Managers}} managers'";
  await type(page, 'node1', count, '7 nodes, 3 managers');
});
