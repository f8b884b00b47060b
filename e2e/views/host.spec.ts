/**
 * Browser tests for the diagram of a single Docker host: every command updates it, and it fits at every
 * window size.
 */
import { expect, test, type Page } from '@playwright/test';
import { composeFile, randomProject } from '../../src/testing/random-project.ts';
import { accessible } from '../helpers/accessible.ts';
import { expectToFit } from '../helpers/layout.ts';
import { run as runToEnd } from '../helpers/scenes.ts';
import { openPage, prompt, speed, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { setScreen } from '../helpers/screen.ts';

const object = (page: Page, name: string) => page.locator(`[data-object="${name}"]`);

/**
 * Lists layout problems: objects that overlap each other or stick out of the host's box, and text smaller
 * than 12 px. Runs in the page.
 */
function layoutFaults(): string[] {
  const host = document.querySelector('.host-box')!;
  const outer = host.getBoundingClientRect();
  const objects = [...host.querySelectorAll<HTMLElement>('[data-object]')];
  const boxes = objects.map(
    (each) => [each.dataset['object']!, each.getBoundingClientRect()] as const,
  );
  const overlap = (a: DOMRect, b: DOMRect) =>
    a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
  return [
    ...boxes.flatMap(([name, box], i) => [
      ...boxes.slice(i + 1).flatMap(([other, b]) => (overlap(box, b) ? `${name} on ${other}` : [])),
      // Ports and the registry may straddle the top border of the host's box.
      ...(box.left < 0 ||
      box.right > outer.right ||
      box.top < outer.top - (/^(port|registry):/.test(name) ? box.height / 2 + 1 : 0) ||
      box.bottom > outer.bottom
        ? [`${name} is outside`]
        : []),
    ]),
    ...[...host.querySelectorAll('*')]
      .filter((each) => Number.parseFloat(getComputedStyle(each).fontSize) < 12)
      .map((each) => `small text: ${each.textContent}`),
  ];
}

test('each command changes the picture of a host', async ({ page }) => {
  await setScreen(page, { width: 1366, height: 657 });
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await speed(page, '10×');
  const run = (line: string) => type(page, 'node1', line);
  const host = object(page, 'node:node1');

  await run('docker run -d --name web -p 8080:80 -p 81:81 -v data:/data nginx:alpine');
  await expect(object(page, 'container:web')).toContainText(/running.*writable layer · \d/);
  await expect(object(page, 'image:nginx:alpine')).toContainText(/\d layers.*pulled/);
  await expect(object(page, 'registry:Docker Hub')).toBeVisible();
  await expect(object(page, 'volume:data')).toHaveAccessibleName(/used by 1 container/);
  await expect(object(page, 'port:node1:8080')).toBeVisible();
  await run('curl localhost:80');
  await expect(page.locator('.host')).toContainText('connection refused');
  await expect(page.locator('[data-wire="failure"]')).toHaveCount(1);
  await run('curl -s localhost:8080 | head -1');
  await expect(page.locator('[data-wire="request"]')).toHaveCount(2);
  await run('curl localhost:81');
  await expect(page.locator('[data-wire="failure"]')).toHaveCount(1);
  await expect(host.locator('[data-socket]')).toHaveText(['81', '80']);
  await page.locator('.host-client').getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByText(/listens on.* 80\b/).first()).toBeVisible();
  await page.keyboard.press('Escape');
  await run('docker exec web wget -q nowhere');
  await expect(host).toContainText('web → nowhere: name not found');
  await expect(object(page, 'container:web')).toContainText('exec wget');
  await run('docker network create front && docker network connect front web');
  await expect(object(page, 'network:front')).toHaveAccessibleName('network front, 1 container');
  await run('docker run --name hog -m 8m nginx:alpine tail /dev/zero');
  await expect(object(page, 'container:hog')).toContainText('out of memory');
  await expect(host.locator('[data-why="container:hog"]')).toBeVisible();
  await accessible(page);

  await prompt(page);
  await object(page, 'container:web').press('Enter');
  await page.getByRole('button', { name: 'docker stop web' }).click();
  await expect(object(page, 'container:web')).toContainText(/exited \(0\).*stopped/);
  await page.getByRole('button', { name: 'Close the inspector' }).click();
  await run('docker rm web');
  await expect(host.getByRole('img', { name: 'container web, removed' })).toBeVisible();
  await expect(object(page, 'volume:data')).toHaveAccessibleName(/unused/);

  await run('for i in $(seq 10 21); do docker run -d --name app-$i -p 90$i:80 nginx:alpine; done');
  await expect(host).toContainText('13 containers, 12 running');
  for (const [width, height] of [
    [1366, 657],
    [1440, 900],
    [390, 844],
  ] as const) {
    await setScreen(page, { width, height });
    if (width < 720) await page.getByRole('navigation').getByText('Cluster').click();
    await expect(object(page, 'container:app-21')).toBeInViewport();
    await expect(page.locator('[data-object^="container:app-"]')).toHaveCount(12);
    await expect.poll(() => page.evaluate(layoutFaults)).toEqual([]);
  }
});

test('a node of a cluster can be opened and closed', async ({ page }) => {
  await openPage(page, '/?nodes=2');
  await prompt(page);
  await speed(page, '10×');
  await type(page, 'node2', 'docker run -d --name box alpine sleep infinity');
  await expect(object(page, 'node:node2').locator('[data-object="container:box"]')).toBeVisible();
  await object(page, 'node:node2').getByText('node2').click();
  await page.getByRole('button', { name: 'Look inside' }).click();
  await expect(object(page, 'image:alpine:latest')).toBeVisible();
  await expect(object(page, 'node:node1')).toHaveCount(0);
  await page.getByRole('button', { name: 'All nodes' }).click();
  await expect(object(page, 'node:node1')).toBeVisible();

  await type(page, 'node1', 'chaos crash node2');
  for (const view of ['Layers', 'Processes'] as const) {
    await openView(page, view);
    await expect(page.locator(`.${view.toLowerCase()}-bar`)).toBeVisible();
    await page.getByRole('combobox', { name: 'Node' }).selectOption('node2');
    await expect(page.locator('.lens-empty')).toContainText('node2 is powered off');
  }
});

/** Each container's networks, from the regions around it and the dots on its stem. Runs in the page. */
function drawnNetworks(): Record<string, string[]> {
  const boxesOf = (selector: string, root: ParentNode = document) =>
    [...root.querySelectorAll(selector)].map((each) => each.getBoundingClientRect());
  const touch = (a: DOMRect, b: DOMRect) =>
    a.left < b.right + 2 && b.left < a.right + 2 && a.top < b.bottom + 2 && b.top < a.bottom + 2;
  const cards = [...document.querySelectorAll('.host-container')].map((card) => {
    const box = card.getBoundingClientRect();
    const stem = boxesOf('.host-stem').find((each) => touch(each, box));
    const networks = [...document.querySelectorAll<HTMLElement>('.host-network')].filter(
      (network) =>
        boxesOf(`[data-shape="${stem ? 'dot' : 'region'}"]`, network).some((shape) =>
          touch(shape, stem ?? box),
        ),
    );
    return [
      card.querySelector('strong')!.textContent,
      networks.map((n) => n.dataset['network']!).sort(),
    ];
  });
  return Object.fromEntries(cards);
}

for (const seed of [50, 59, 179])
  test(`the networks of random project ${seed} can be read from the picture`, async ({ page }) => {
    await setScreen(page, { width: 1366, height: 657 });
    await openPage(page, '/?nodes=1');
    await prompt(page);
    await speed(page, '10×');
    await page.locator('.terminal-screen').first().click();
    const project = randomProject(seed);
    await runToEnd(page, `echo '${composeFile(project)}' > compose.yaml; docker compose up -d`);
    const wanted = project.map(({ name, networks }) => [name, networks.map((n) => `shop_${n}`)]);
    await expect.poll(() => page.evaluate(drawnNetworks)).toEqual(Object.fromEntries(wanted));
    await expect(page.locator('.host[data-scrolls]')).toHaveCount(0);
    await expect(page.locator('.host [data-focus="true"]')).toHaveText(['shop Compose project']);
    await expectToFit(page, `project ${seed}`, '.canvas-view');
    await accessible(page);
  });
