/** Browser tests of the room that a step gives its subject: the nodes, the chart, the question and the page. */
import { expect, type Locator, type Page } from '@playwright/test';
import { arriveAt } from '../helpers/calm.ts';
import { button, shot } from '../helpers/class-steps.ts';
import { start, test } from '../helpers/journey.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { enter, prompt, rows, type } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const EMPTY = { x: 0, y: 0, width: 0, height: 0 };
const boxOf = async (part: Locator) => (await part.first().boundingBox()) ?? EMPTY;
const guideText = (page: Page, text: string) => page.locator('.guide-body').getByText(text);

async function open(page: Page, lab: string, title: string): Promise<void> {
  await start(page, `/?${new URLSearchParams({ lab, step: title })}`);
  await arriveAt(page, title);
}

async function skipTo(page: Page, ...titles: string[]): Promise<void> {
  for (const title of titles) {
    await page.locator('.guide-next').click();
    await arriveAt(page, title);
  }
}

test('the nodes fit their contents, and a verdict keeps its question', async ({ page }) => {
  await open(page, '01-swarm', 'Create a service');
  await expect(page.locator('.timeline, .bar-views, .bar-search')).toHaveCount(0);
  await expect.poll(() => page.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(12);
  const terminal = await boxOf(page.locator('.terminals'));
  const node = page.locator('.node-box');
  await type(page, 'node1', 'docker run -d --name nginx1 -p 80:80 nginx:1.28');
  const advice = page.locator('.adviser[data-side]');
  await expect(advice).toBeVisible();
  await shot(page, 'slip');
  const { y, height } = await boxOf(node);
  expect(height).toBeLessThanOrEqual(160);
  await expect.poll(async () => (await boxOf(advice)).y).toBeGreaterThan(y + height);
  expect(await boxOf(page.locator('.terminals'))).toEqual(terminal);

  await skipTo(page, "Find the service's task", 'Send a request to each node');
  await page.getByLabel('Only the manager').check();
  await button(page, 'Confirm prediction').click();
  await type(page, 'node1', 'for n in node1 node2 node3; do curl -sI $n | head -1; done');
  await expect(guideText(page, 'Each node answers')).toBeVisible();
  await shot(page, 'verdict');
  await expect(guideText(page, 'Which nodes answer on port 80?')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.question-status')).toBeInViewport({ ratio: 1 });

  await skipTo(page, 'See which node serves the page');
  await expect(page.locator('.timeline')).toBeVisible();
  await type(page, 'node3', 'curl localhost');
  await expect(page.locator('.hops')).toContainText('Ingress sandbox port 80');
  await chooseFromMenu(page, 'Show all views and controls');
  await expect(page.getByRole('tab', { name: 'Gossip' })).toBeVisible();
});

test('a step about load has its facts, its chart and its own counts', async ({ page }) => {
  await open(page, 'capacity', 'Start the shop');
  const terminal = await boxOf(page.locator('.terminals'));
  await type(
    page,
    'node1',
    'docker service create --name shop -p 80:80 --limit-cpu 0.25 lab/shop',
    'converged',
  );
  await type(page, 'node1', 'chaos traffic 80 4');
  await expect(page.locator('.question input')).toBeInViewport({ ratio: 1 });
  await expect(guideText(page, 'Each request costs it 50 ms')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.load-chart-axis')).toHaveText('2 s1 s0');
  expect(await boxOf(page.locator('.terminals'))).toEqual(terminal);
  await expect(button(page, 'Stop traffic to port 80')).toHaveText('Stop traffic');

  await skipTo(page, 'Overload it', 'Add replicas');
  await expect(page.locator('.load-chart strong')).toHaveText('over 2 s');
  await expect(page.locator('[data-goal]')).toHaveCount(0);
  await shot(page, 'overload');

  await skipTo(page, 'Lose a node');
  await expect(page.locator('.traffic-summary')).toContainText(/\d+ answered/);
  await type(page, 'node1', 'chaos crash node3');
  await expect(page.locator('.story')).toContainText('Down');
  await expect(page.locator('.traffic-summary')).toContainText('failed in this step');
  const parts = ['.rewind', '.load-chart-plot'].map((part) => page.locator(part));
  const before = await Promise.all(parts.map(boxOf));
  await page.locator('[data-object="node:node2"] .node-name').click();
  await expect(page.getByRole('button', { name: /^Power off/ })).toBeInViewport({ ratio: 1 });
  await shot(page, 'inspector');
  await expect(page.locator('.story-sentence')).toBeInViewport({ ratio: 1 });
  for (const [i, part] of parts.entries())
    expect((await boxOf(part)).width).toBeGreaterThan(0.9 * (before[i]?.width ?? 0));
  expect(before[1]?.height).toBeGreaterThan(60);
});

const PAGE = `<link rel=stylesheet href=a.css><h1 style="color:red">Hello</h1><p>my site</p>
<script>document.body.remove()</script><img src=x onerror="document.body.remove()">`.replace(
  '\n',
  '',
);

for (const policy of [undefined, "default-src 'self'"])
  test(`the first lab’s browser shows the real page, with ${policy ?? 'no policy'}`, async ({
    page,
    site,
  }) => {
    if (policy) site.policy = policy;
    await start(page, `${site.address}?lab=01-first-container&step=make-the-page-yours`);
    await arriveAt(page, 'Make the page yours');
    const frame = page.frameLocator('.host-browser iframe');
    await expect(frame.locator('h1')).toHaveText('Welcome to nginx!');
    // The redirection stays on one line with its file.
    expect((await boxOf(page.locator('.command-line').last())).height).toBeLessThan(24);
    await type(page, 'node1', `echo '${PAGE}' > index.html; echo 'p { color: blue }' > a.css`);
    await prompt(page);
    await enter(
      page,
      'for f in a.css index.html; do docker cp $f site:/usr/share/nginx/html; done',
    );
    await expect(frame.locator('h1')).toHaveCSS('color', 'rgb(255, 0, 0)');
    await expect(frame.getByText('my site')).toHaveCSS('color', 'rgb(0, 0, 255)');
    await page.locator('.host-browser > code').click();
    await type(page, 'node1', 'docker logs site 2>&1 | grep -c GET', /^0$/m);
    await expect(page.locator('.inspector')).toHaveCount(0);
    expect(site.violations).toEqual([]);
    await type(page, 'node1', 'docker kill site');
    await expect(page.locator('[data-object="container:site"]')).toContainText('exited');
    await expect(page.locator('[data-picture]')).not.toContainText(/137|tcp|writable/);
  });

test('docker ps fits the first lab’s terminal after a minute', async ({ page }) => {
  await open(page, '01-first-container', 'Make the page yours');
  await page.keyboard.press('Control+Shift+K');
  await page.locator('[cmdk-input]').fill('Speed 10');
  await page.keyboard.press('Enter');
  await type(page, 'node1', 'sleep 60; docker ps', 'About a minute ago');
  expect(await rows(page)).toMatch(/^CONTAINER ID .* NAMES$/m);
});
