/** Browser test for steady traffic: the button beside a port, the request strip, and rewinding to a failure. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { SIZES, expectToFit } from '../helpers/layout.ts';
import { openPage, type } from '../helpers/terminal.ts';
import { showPicture } from '../helpers/views.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { chooseOnTimeline } from '../helpers/menu.ts';
import { setScreen } from '../helpers/screen.ts';

test.beforeEach(skipPreloading);

test('sends traffic to a port, and rewinds to a failed request', async ({ page }) => {
  await openPage(page);
  await type(page, 'node1', 'docker run -d --name web -p 8080:80 nginx:1.25', /\n\w{64}\n/);
  const strip = page.getByRole('region', { name: 'Requests to port 8080' });
  await expect(strip).toBeHidden();
  await page.getByRole('button', { name: 'Send traffic to port 8080' }).click();
  await expect(strip).toContainText(/:8080 [1-9]\d* answered/);
  await type(page, 'node2', 'chaos traffic reset; sleep 2; chaos crash node1');
  await strip
    .getByRole('button', { name: /failed \(timeout\)/ })
    .nth(1)
    .click();
  await expect(strip.getByRole('status')).toContainText('went to node1, which is down');
  await expect(page.getByRole('button', { name: 'Resume time' })).toBeVisible();
  await accessible(page);
  for (const size of SIZES.toReversed()) {
    await setScreen(page, size);
    await showPicture(page);
    const where = `at ${size.width}x${size.height}`;
    await expectToFit(page, `the note about the past ${where}`, '.time-note');
    // The note floats above the strip, so it would count as clipped there.
    const style = await page.addStyleTag({ content: '.timeline-note { display: none }' });
    await expectToFit(page, `the request strip ${where}`, '.timeline');
    await style.evaluate((element: Element) => element.remove());
  }
  expect((await page.locator('.timeline').boundingBox())!.height).toBe(33);
  await chooseOnTimeline(page, 'Stop traffic');
  await chooseOnTimeline(page, 'Clear');
  await expect(strip).toBeHidden();
});

test('the load appears without taking room from the picture', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  const shop = 'docker run -d --name shop -p 80:80 --cpus 0.25 lab/shop';
  await type(page, 'node1', shop, /\n\w{64}\n/);
  await type(page, 'node1', 'sleep 2; chaos traffic 80 2', 'sending 2');
  const timeline = page.locator('.timeline');
  await expect(timeline).toContainText('answered');
  const { height } = (await timeline.boundingBox())!;
  await type(page, 'node1', 'chaos traffic 80 8 retries=1', 'sending 8');
  await expect(timeline).toContainText('Time to answer');
  expect((await timeline.boundingBox())!.height).toBe(height);
  await accessible(page);
  for (const size of SIZES.toReversed()) {
    await setScreen(page, size);
    await showPicture(page);
    await expectToFit(page, `the time to answer at ${size.width}x${size.height}`, '.timeline');
  }
});
