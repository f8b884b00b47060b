/** Browser tests of the workspace on a laptop: the terminal's rows, the controls, and what every view has. */
import { expect, test, type Page } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { shot } from '../helpers/class-steps.ts';
import { expectToFit } from '../helpers/layout.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { run } from '../helpers/scenes.ts';
import { enter, openPage, prompt, shows, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

test.beforeEach(skipPreloading);
test.use({ viewport: { width: 1366, height: 657 } });

/** Each tab counts. The marks of one row, which are beats or failed requests, count once. */
function visibleControls(): string[] {
  const isOnScreen = (element: Element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return document.elementsFromPoint(x + width / 2, y + height / 2).includes(element);
  };
  const controls = [
    ...document.querySelectorAll('a, button, input:enabled, select, summary, [role=slider]'),
  ]
    .filter((each) => each.checkVisibility({ opacityProperty: true }) && isOnScreen(each))
    .filter((each) => !each.closest('[data-picture]') || each.closest('.room-tools, .tabs'))
    .map((each) => each.closest('.story, .traffic-bars') ?? each);
  return [...new Set(controls)].map((each) => each.ariaLabel ?? each.textContent);
}

const pictureOf = async (page: Page) => (await page.locator('[data-picture]').boundingBox())!;

const rowsOf = (page: Page) => page.locator('.xterm-rows > div').count();

async function expectRoom(page: Page, moment: string): Promise<void> {
  await shot(page, moment);
  expect.soft(await rowsOf(page), moment).toBeGreaterThanOrEqual(12);
  expect.soft((await page.locator('.timeline').boundingBox())!.height).toBeLessThanOrEqual(33);
  const controls = await page.evaluate(visibleControls);
  expect.soft(controls.length, controls.join(' | ')).toBeLessThanOrEqual(25);
  await expectToFit(page, moment, '.timeline');
}

async function expectRoomThroughMistake(page: Page, name: string): Promise<void> {
  const before = await pictureOf(page);
  const terminal = await page.locator('.terminal-screen').boundingBox();
  await type(page, 'node1', 'chaos traffic 80 10');
  await expect(page.locator('.traffic')).toContainText('answered');
  await expectRoom(page, `${name}-traffic`);
  await type(page, 'node1', 'docker service update --image nginx:1.299 nginx1', 'paused');
  await expect(page.locator('.adviser :is(.command-run, .adviser-link)')).toBeVisible({
    timeout: 90_000,
  });
  await expectRoom(page, `${name}-mistake`);
  expect(await pictureOf(page)).toEqual(before);
  expect(await page.locator('.terminal-screen').boundingBox()).toEqual(terminal);
  await accessible(page);
}

test('the toolbar stays in the header of a single host', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  for (const size of [
    { width: 1366, height: 657 },
    { width: 1920, height: 1200 },
  ]) {
    await page.setViewportSize(size);
    await expect(async () => {
      const host = (await page.locator('.react-flow__node-host').boundingBox())!;
      const tools = (await page.locator('.room-tools').boundingBox())!;
      expect(host.x + host.width / 2).toBeCloseTo(size.width / 2, -1);
      expect(tools.x + tools.width).toBeLessThan(host.x + host.width);
      expect(tools.y).toBeGreaterThan(host.y);
    }).toPass({ timeout: 10_000 });
  }
});

test('a step’s picture fits its nodes, and keeps that room through a mistake', async ({ page }) => {
  const { id, steps } = ownLab('01-swarm-at-work');
  await openPage(page, `/?lab=${id}&step=${steps[4]!.id}`);
  await expect(page.locator('.guide h1')).toHaveText(steps[4]!.title, { timeout: 120_000 });
  await page.locator('.question input').first().check();
  await page.getByRole('button', { name: 'Confirm prediction' }).click();
  await expectRoomThroughMistake(page, 'lab');
  await page.getByRole('button', { name: 'Dismiss the tip' }).click();
  await expect(page.locator('.adviser')).toContainText('placeholder');
});

test('free play has twelve rows, and a node has one menu in every view', async ({ page }) => {
  await openPage(page, '/?nodes=3&managers=3');
  await run(page, 'docker service create -q --name nginx1 --replicas 5 -p 80:80 nginx:1.28');
  await expectRoomThroughMistake(page, 'free');
  await page.locator('.adviser .command-run').click();
  const menus = new Set<string | null>();
  for (const view of ['Overview', 'Raft', 'Gossip', 'Processes'] as const) {
    await openView(page, view);
    await page.locator('[data-object="node:node1"]').dispatchEvent('contextmenu');
    await expect(page.getByRole('menu')).toContainText('chaos crash node1');
    menus.add(await page.getByRole('menu').textContent());
    await page.getByRole('menuitem', { name: 'Inspect' }).click();
    await expect(page.locator('.inspector h2')).toHaveText('node1');
    await shot(page, `inspector-${view}`);
    await page.getByRole('button', { name: 'Close the inspector' }).click();
  }
  expect(menus.size).toBe(1);
  await expect(page.locator('.guide')).toHaveCount(0);
});

test('the picture follows the work until a view is chosen, and a key shows long output', async ({
  page,
}) => {
  await openPage(page);
  const view = page.locator('.bar-views [aria-selected="true"]');
  await run(page, 'echo FROM nginx:alpine > Dockerfile && docker build -t app .');
  await expect(view).toHaveText('Layers');
  await run(page, 'docker run -d --name web app');
  await expect(view).toHaveText('Overview');
  await view.click();
  await type(page, 'node1', 'docker build -qt other .', 'sha256');
  await prompt(page);
  await expect(view).toHaveText('Overview');

  const before = await pictureOf(page);
  await enter(page, 'seq 101 120');
  await shows(page, '\n120\n');
  await page.keyboard.press('Control+Shift+X');
  await shows(page, /\n101\n.*\n120\n/s);
  await shot(page, 'large-terminal');
  await page.getByRole('button', { name: 'Shrink the terminal' }).click();
  await expect.poll(() => pictureOf(page)).toEqual(before);
  await prompt(page);
});
