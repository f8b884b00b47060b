/** The article on a phone, without JavaScript, with reduced motion and in other hands. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { figureIds, liveFigure, pictureOf } from '../helpers/article.ts';
import { test } from '../helpers/journey.ts';
import { Site } from '../helpers/site.ts';

const FIGURE = `
\`\`\`cluster overview nodes=2 id=web caption="Two nodes"
docker swarm init --advertise-addr eth0
node2$ docker swarm join --token {worker-token} 192.168.0.11:2377
wait the swarm has 2 ready nodes
docker service create --name web nginx
slider: Replicas {count} 1 from 1 to 4
docker service scale -d web={count}
click: power node1
\`\`\`
`;

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: 'dark' });

  test('every figure comes alive in its place, under a strict policy', async ({ page, site }) => {
    test.setTimeout(600_000);
    site.policy = "default-src 'self'";
    await page.goto(`${site.address}how-it-works.html`);
    await page.evaluate(() => document.fonts.ready);
    const size = () => page.evaluate(() => [document.body.scrollWidth, document.body.scrollHeight]);
    const before = await size();
    expect(before[0]).toBe(await page.evaluate(() => document.documentElement.clientWidth));
    for (const id of await figureIds(page)) {
      await liveFigure(page, id);
      expect(await page.locator('iframe').count()).toBeLessThanOrEqual(3);
      expect(await size()).toEqual(before);
    }
    const figure = await liveFigure(page, 'node-failure');
    await pictureOf(figure).getByRole('button', { name: 'Power off node3' }).tap();
    await expect(pictureOf(figure).getByRole('img')).toHaveAccessibleName(/node3, worker, off/);
    await figure.getByRole('button', { name: 'Reset' }).tap();
    await expect(pictureOf(figure).getByRole('button', { name: 'Power off node3' })).toBeVisible();
    expect(site.violations).toEqual([]);
  });
});

for (const colorScheme of ['light', 'dark'] as const)
  test(`each kind of picture passes axe in the ${colorScheme} theme`, async ({ page }) => {
    test.setTimeout(600_000);
    await page.emulateMedia({ colorScheme });
    await page.goto('./how-it-works.html');
    for (const id of ['two-pids', 'cgroups', 'copy-on-write', 'election', 'probes', 'capacity']) {
      await liveFigure(page, id);
      await expect(page.locator('iframe:not([data-live])')).toHaveCount(0);
      await accessible(page, 'all');
    }
  });

test('a figure runs only in view and, with reduced motion, only on request', async ({ page }) => {
  await page.goto('./how-it-works.html');
  const figure = await liveFigure(page, 'mesh');
  const text = () => pictureOf(figure).getByRole('img').getAttribute('aria-label');
  const isRunning = async () => {
    const before = await text();
    await page.waitForTimeout(2500);
    return before !== (await text());
  };
  await expect.poll(isRunning).toBe(false);
  await figure.getByRole('radio', { name: 'node1' }).press('ArrowRight');
  await expect.poll(isRunning).toBe(true);
  await page.evaluate(() => scrollBy(0, innerHeight));
  await expect.poll(isRunning).toBe(false);
});

test('the stills for print load unseen, also in the dark theme', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('./how-it-works.html');
  const missing = (images: HTMLImageElement[]) =>
    images.filter((image) => !image.naturalWidth).length;
  await expect.poll(() => page.locator('[data-for="light"] img').evaluateAll(missing)).toBe(0);
  expect(await page.locator('[data-for="dark"] img').evaluateAll(missing)).toBeGreaterThan(0);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the text and the stills are there, also in print', async ({ page }) => {
    await page.goto('./how-it-works.es.html');
    await expect(page.locator('html')).toHaveAttribute('lang', 'es');
    await expect(page.getByRole('heading', { level: 1 })).toContainText('funciona');
    for (const media of ['screen', 'print'] as const) {
      await page.emulateMedia({ media });
      await expect(page.locator('figure img:visible')).toHaveCount(19);
      await expect(page.getByRole('button')).toHaveCount(0);
    }
  });
});

test('a teacher publishes an article', async ({ page }) => {
  const [file, folder] = ['notes.md', 'site'].map((name) => test.info().outputPath(name));
  writeFileSync(file!, `---\nformat: 2\ntype: article\n---\n# Notes\n${FIGURE}`);
  execFileSync(process.execPath, ['src/bin/command.js', 'site', folder!, '--article', file!]);
  const site = new Site(folder);
  await site.open();
  try {
    await page.goto(`${site.address}articles/notes/index.html`);
    await expect(page.locator('.figure-picture p')).toHaveText('Two nodes');
    const figure = await liveFigure(page, 'web');
    const slider = figure.getByRole('slider');
    await slider.press('ArrowRight');
    await expect(pictureOf(figure).getByText('web 2/2')).toBeVisible();
    // A control whose command fails returns to its position.
    await pictureOf(figure).getByRole('button', { name: 'Power off node1' }).click();
    await expect(pictureOf(figure).getByRole('button', { name: 'Power on node1' })).toBeVisible();
    await slider.press('ArrowRight');
    await expect(figure.locator('samp')).toHaveText('node1 is powered off.');
    await expect(slider).toHaveAttribute('aria-valuetext', '2');
  } finally {
    await site.close();
  }
});

test('a slide has a figure', async ({ page }) => {
  const body = `---\nformat: 2\n---\n# Scale\n${FIGURE}\n---\n\n# End`;
  await page.route('**/talk.md', (route) => route.fulfill({ body, contentType: 'text/markdown' }));
  await page.goto('/stage.html?talk=talk.md');
  const figure = await liveFigure(page, 'figure-1');
  await figure.getByRole('slider').press('ArrowRight');
  await expect(pictureOf(figure).getByText('web 2/2')).toBeVisible();
  await pictureOf(figure).getByRole('button').press('PageDown');
  await expect(page.getByRole('heading', { name: 'End' })).toBeVisible();
});
