/** Browser tests for large clusters. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { openPage, prompt, speed, type } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const SLOW = { timeout: 240_000 };

test('searches, breaks and heals 1,000 nodes', async ({ page }) => {
  test.setTimeout(600_000);
  const headline = page.locator('.racks h2');
  const press = (name: string) => page.getByRole('button', { name }).click();
  await openPage(page, '/?nodes=1000&managers=3');
  await expect(headline).toHaveText('1,000 nodes are Ready', SLOW);
  await accessible(page);

  const create = 'docker service create -d --name web --replicas 50';
  await type(page, 'node1', `${create} --constraint node.labels.rack==17 nginx`);
  const service = page.locator('.racks-service');
  await expect(service).toContainText('50/50', SLOW);
  await page.getByRole('searchbox', { name: 'Find a node' }).fill('412');
  await page.keyboard.press('Enter');
  await expect(page.locator('.racks-inside [data-object*=":web."]')).toHaveCount(2);
  await type(page, 'node412', 'echo $(hostname) runs $(docker ps -q | wc -l)', 'node412 runs 2');
  await press('All nodes');
  await page.getByRole('application').press('ArrowRight');
  await expect(page.locator('.racks-tip')).toHaveText('node413, rack17, zone b: runs tasks');

  await page.getByRole('tab', { name: 'Gossip' }).click();
  await page.getByRole('slider', { name: 'Fan-out' }).fill('4');
  await page.getByRole('slider', { name: 'Packet loss' }).fill('1');
  await type(page, 'node1', 'sleep 1; chaos list', /fan-out is 4\nall links: loss 1%/);
  await press('Clear all faults');
  await expect(page.getByRole('slider', { name: 'Fan-out' })).toHaveValue('3');
  await press('Power off a node');
  await expect(headline).toContainText(/“node41\d is \w+” reached every running node/, SLOW);
  await accessible(page);

  await page.getByRole('tab', { name: 'Overview' }).click();
  await speed(page, 'max');
  await press('Power off a rack');
  await expect(headline).toHaveText('25 nodes are powered off, and Swarm lists 25 as Down', SLOW);
  await expect(service).toContainText(' 0/50');
  await press('Clear all faults');
  await expect(headline).toHaveText('1,000 nodes are Ready', SLOW);
  await expect(service).toContainText('50/50', SLOW);
});

test('forms a swarm, shows an update as a wave, and leads on to the rumor and the lab', async ({
  page,
}) => {
  const wave = page.getByRole('figure', { name: 'Tasks of web, in update order' });
  await openPage(page, '/?nodes=100');
  await page.getByRole('button', { name: 'Form a swarm' }).click(SLOW);
  await page.getByRole('button', { name: 'Deploy a service' }).click(SLOW);
  await expect(page.locator('.racks-service')).toContainText('100/100', SLOW);
  await expect(wave).toHaveCount(0);
  await page.getByRole('button', { name: 'Roll out an update' }).click();
  await expect(wave).toContainText(/[1-8]0 updated, 10 starting, [1-8]0 old/, SLOW);
  await accessible(page);
  await speed(page, 'max');
  await expect(wave).toHaveCount(0, SLOW);
  await expect(page.locator('.racks-service')).toHaveText('web nginx:1.28 100/100');
  await page.getByRole('button', { name: 'Watch a rumor' }).click();
  await expect(page.locator('.racks h2')).toContainText('reached every running node', SLOW);
  await page.getByRole('link', { name: 'Start the lab' }).click();
  await expect(page).toHaveURL(/lab=12-scale&nodes=100/);
});

test('starts from the menu, shows progress and can be canceled', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: 'Start a large cluster' }).click();
  await page.getByRole('link', { name: '1,000 nodes' }).click();
  await expect(page.getByRole('dialog')).toContainText(/\d%/, SLOW);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('tab', { name: /^node\d.*not in a swarm/ })).toHaveCount(3);
  await prompt(page);
});

test('refuses a size that the device cannot hold, and offers a smaller one', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'deviceMemory', { value: 1 }));
  await openPage(page, '/?lab=12-scale');
  await expect(page.getByRole('alert')).toContainText('1,000 nodes need about');
  await expect(page.getByRole('link', { name: '1,000 nodes' })).toHaveCount(0);
  await accessible(page);
  await page.getByRole('link', { name: '100 nodes' }).click();
  await expect(page.locator('.racks h2')).toHaveText('100 nodes are Ready', SLOW);
  await expect(page.getByRole('heading', { name: 'Find a node' })).toBeVisible();
});
