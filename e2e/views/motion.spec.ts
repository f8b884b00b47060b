/** Browser test for motion: requests move in a worker, and a picture that nobody can see isn't drawn. */
import { expect, test, type Page } from '@playwright/test';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);
test.use({ contextOptions: { reducedMotion: 'no-preference' } });

const hasDots = (page: Page) =>
  page.evaluate(() => {
    const pen = new OffscreenCanvas(innerWidth, innerHeight).getContext('2d')!;
    const layers = document.querySelectorAll<HTMLCanvasElement>('.motion-layer canvas');
    for (const canvas of layers) pen.drawImage(canvas, 0, 0);
    return pen.getImageData(0, 0, innerWidth, innerHeight).data.some(Boolean);
  });

const setHidden = (page: Page, isHidden: boolean) =>
  page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, isHidden);

test('an idle swarm is quiet, and an unseen picture waits while the story goes on', async ({
  page,
}) => {
  await openPage(page, '/?nodes=3&managers=3');
  await prompt(page);
  await type(page, 'node1', 'sleep 3; echo idle-$?', 'idle-0');
  await expect(page.locator('.motion-layer')).toBeAttached();
  await expect(page.locator('.motion-layer canvas')).toHaveCount(0);
  const story = page.locator('.story');
  const off = page.locator('.machine[data-power="off"]');

  await setHidden(page, true);
  await type(page, 'node1', 'chaos crash node3');
  await expect(story).toContainText('chaos crash node3');
  await expect(story.locator('.story-sentence')).toContainText('node3');
  await expect(off).toHaveCount(0);
  await setHidden(page, false);
  await expect(off).toHaveCount(1);

  const picture = page.locator('.canvas-view');
  await picture.evaluate(({ style }) => (style.translate = '0 -200vh'));
  await expect(picture).not.toBeInViewport();
  await type(page, 'node1', 'chaos start node3');
  await expect(story).toContainText('chaos start node3');
  await expect(story.locator('.story-sentence')).toContainText('node3');
  await expect(off).toHaveCount(1);
  await picture.evaluate(({ style }) => (style.translate = ''));
  await expect(off).toHaveCount(0);
});

test('requests move, wait at a dead node, and fail into a badge that opens one', async ({
  page,
}) => {
  await openPage(page, '/?nodes=3&managers=1');
  const create = 'docker service create -q --name web --replicas 3 -p 80:80 nginx:alpine';
  await type(page, 'node1', `${create}; chaos traffic 80 10 on node2`, 'per second');
  await expect.poll(() => hasDots(page), { intervals: [70] }).toBe(true);

  await type(page, 'node1', 'chaos crash node2');
  const badge = page.getByRole('button', { name: /^Requests at node2: \d+ timeout/ });
  await expect(badge).toBeVisible();
  await page.locator('.timeline-controls [data-main]').click();
  await expect(page.locator('[data-mark="waiting"]')).toHaveCount(6);
  await expect(page.locator('.mark-queue')).toHaveAccessibleName(/^\d+ requests wait at node2/);
  await expect(page.locator('[data-mark="answer"], .motion-layer canvas')).toHaveCount(0);
  await badge.click();
  const result = page.locator('.request-result');
  await expect(result).toContainText('Gave up after 2.0 s');
  await result.getByRole('button', { name: 'Why?' }).click();
  await expect(page.locator('.why-panel')).toContainText('node2');
});
