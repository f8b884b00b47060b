/**
 * Browser tests for the page itself: first visit, both themes, keyboard and phone, with screenshots for
 * review.
 */
import { expect, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs';
import { accessible } from '../helpers/accessible';
import { enter, openPage, prompt, shows, type } from '../helpers/terminal';
import { openView } from '../helpers/views';
import { chooseFromMenu } from '../helpers/menu';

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
    await page.setViewportSize({ width, height });
    if (size === 'phone') await page.getByRole('button', { name: 'Cluster' }).click();
    await expect(page.getByText('press Run in the guide')).toBeVisible();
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
  await page.setViewportSize({ width: 390, height: 844 });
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

test('the page works without a mouse', async ({ page }) => {
  await openPage(page);
  await prompt(page);
  // The terminal has the focus from the start.
  await enter(page, 'hostname');
  await shows(page, /\nnode1\n/);
  await page.keyboard.press('F6');
  await expect(page.locator('.xterm-helper-textarea')).not.toBeFocused();
  await page.keyboard.press('Control+Shift+K');
  await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused();
  await page.keyboard.type('power off: node3');
  await page.keyboard.press('Enter');
  await expect(page.locator('.machine[data-power="off"]')).toContainText('node3');
  await expect(page.locator('.story')).toContainText('chaos crash node3');
  await page.keyboard.press('Control+Shift+K');
  await page.keyboard.type('switch to');
  await page.keyboard.press('Enter');
  await expect(page.locator('html')).toHaveAttribute('data-theme', /dark|light/);
});

test('links can be cut by drawing a line, then healed; a node can be added and removed', async ({
  page,
}) => {
  await openPage(page);
  await expect(page.locator('.machine')).toHaveCount(3);
  await page.getByRole('button', { name: 'Cut links' }).click();
  const first = (await page.locator('.machine').nth(0).boundingBox())!;
  const second = (await page.locator('.machine').nth(1).boundingBox())!;
  const x = (first.x + first.width + second.x) / 2;
  await page.mouse.move(x, first.y);
  await page.mouse.down();
  await page.mouse.move(x, first.y + first.height, { steps: 4 });
  await page.mouse.up();
  await expect(page.locator('.story')).toContainText('chaos partition node1 / node2,node3');
  await expect(page.locator('.swarm-wall')).toHaveCount(1);
  await expect(page.locator('.island b')).toHaveText(['1 node', '2 nodes']);
  await page.getByRole('button', { name: 'Heal all' }).click();
  await expect(page.locator('.swarm-wall, .link-chip')).toHaveCount(0);
  await page.getByRole('button', { name: 'Cut links' }).click();
  await page.mouse.move(first.x + 40, first.y + 40);
  await page.mouse.down();
  await page.mouse.move(second.x + 40, second.y + 40, { steps: 4 });
  await page.mouse.up();
  await expect(page.locator('.link-chip')).toHaveText('node1 – node2: cut');

  await page.getByRole('button', { name: 'Add node', exact: true }).click();
  await expect(page.locator('.machine')).toHaveCount(4);
  await page.locator('.react-flow__node').nth(3).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Delete node' }).click();
  await expect(page.locator('.machine')).toHaveCount(3);
});

test('one click joins many nodes into a swarm', async ({ page }) => {
  await openPage(page, '/?nodes=7');
  await prompt(page);
  await page.getByRole('button', { name: 'Join all' }).click();
  await expect(page.getByRole('button', { name: 'Join all' })).toBeHidden();
  const count = "docker info --format '{{.Swarm.Nodes}} nodes, {{.Swarm.Managers}} managers'";
  await type(page, 'node1', count, '7 nodes, 3 managers');
});

test('a beat of the story shows its moment, and the run goes on unbranched', async ({ page }) => {
  await openPage(page, '/?nodes=1&seed=1');
  await prompt(page);
  await enter(page, 'docker run --name job alpine sh -c "sleep 1; exit 3"');
  const story = page.getByRole('region', { name: 'What happened' });
  const job = page.locator('[data-object="container:job"]');
  await expect(story.getByRole('listitem').last()).toContainText('job exits with code 3');
  await prompt(page);
  const told = await story.locator('ol').textContent();
  const start = story.getByRole('button', { name: 'Container job starts' });
  await start.click();
  await expect(job).toContainText('running');
  await expect(job).toHaveAttribute('data-in-focus');
  await expect(page.locator('[data-object^="image:"]').first()).toHaveAttribute(
    'data-out-of-focus',
  );
  await story.getByRole('button', { name: 'Back to the present' }).click();
  await expect(story.getByRole('link', { name: 'docker run' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Why, step by step' })).toBeVisible();
  // The command comes first, and then its beats.
  await start.press('Home');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(job).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Pause time' })).toBeVisible();
  await expect(job).toContainText('exited');
  await expect(story.locator('ol')).toHaveText(told!);
  await expect(page.locator('[data-out-of-focus]')).toHaveCount(0);
  await expect(page.getByRole('button', { name: /branch/i })).toHaveCount(0);
});
