/** What the page downloads, and when (docs/develop/internals.md#startup). */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { serveSlowly } from '../../tools/slow-site.ts';
import { openPage, type } from '../helpers/terminal.ts';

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
    for (const late of ['deferred-code', 'PaletteList', 'Trouble', 'addon-webgl'])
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
    readFileSync(`dist/assets/${file}`).includes('cannot access local variable');
  expect(readdirSync('dist/assets').filter(hasPython)).toHaveLength(1);
  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));
  await openPage(page, '/?nodes=2&host=inline');
  await type(page, 'node2', 'docker swarm init', 'Swarm initialized');
  await type(page, 'node1', 'docker run --rm python:3.12-alpine python -c "print(6 * 7)"', '\n42');
  expect(workers).toEqual([]);
});
