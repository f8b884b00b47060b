/** What the page downloads, and when (docs/build.md#startup). */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { BUDGETS } from '../../src/testing/sizes';
import { serveSlowly } from '../../src/testing/slow-site';
import { enter, front, openPage, prompt, shows, type } from '../helpers/terminal';

test('the first commands need no deferred code, and a failed download is reported', async ({
  page,
}) => {
  const site = await serveSlowly('dist', Infinity);
  site.withheld = /deferred-code/;
  // Drop the callbacks that load the guide and other views, so that a slow computer counts the same bytes.
  await page.addInitScript(() => {
    const set = setTimeout;
    Object.assign(window, {
      requestIdleCallback: () => 0,
      setTimeout: (run: () => void, ms = 0) => (ms < 120 ? set(run, ms) : 0),
    });
  });
  try {
    await openPage(page, `${site.address}?nodes=3&host=worker`);
    await front(page, 'node1');
    await prompt(page);
    await enter(page, 'docker version && docker info && docker images && docker ps');
    await shows(page, 'CONTAINER ID');
    expect(site.sent).toBeLessThan(BUDGETS.firstPrompt);
    await prompt(page);
    await enter(page, 'docker swarm init');
    await expect(page.getByText('part of the simulator failed to load')).toBeVisible();
  } finally {
    site.close();
  }
});

test('a lab in English preloads the other views, and loads no translation', async ({ page }) => {
  const site = await serveSlowly('dist', Infinity);
  const paths = () => [...site.files.keys()].join('\n');
  // The service worker is registered after preloading.
  await page.addInitScript(() => {
    navigator.serviceWorker.register = () => {
      document.body.dataset['preloaded'] = '';
      return Promise.reject(new Error('blocked by the test'));
    };
  });
  // Terminals use WebGL only with a graphics card.
  await page.addInitScript(`const { getParameter } = WebGL2RenderingContext.prototype;
    WebGL2RenderingContext.prototype.getParameter = function (name) {
      const value = getParameter.call(this, name);
      return /swiftshader/i.test(value) ? 'A graphics card' : value;
    }`);
  try {
    await page.goto(`${site.address}?lab=01-first-container`);
    await page.getByRole('region', { name: 'Step', exact: true }).waitFor();
    for (const late of ['deferred-code', 'PaletteList', 'run-repair', 'addon-webgl'])
      await expect.poll(paths).toContain(late);
    await page.locator('body[data-preloaded]').waitFor();
    expect(paths()).toContain('RaftView');
    expect(paths()).not.toContain('/lang.');
  } finally {
    site.close();
  }
});

test("?host=inline runs the workers' script on the page, and starts no worker", async ({
  page,
}) => {
  const hasPython = (file: string) =>
    readFileSync(`dist/assets/${file}`).includes('UnboundLocalError');
  expect(readdirSync('dist/assets').filter(hasPython)).toHaveLength(1);
  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));
  await openPage(page, '/?nodes=2&host=inline');
  await type(page, 'node2', 'docker swarm init', 'Swarm initialized');
  await type(page, 'node1', 'docker run --rm python:3.12-alpine python -c "print(6 * 7)"', '\n42');
  expect(workers).toEqual([]);
});
