/**
 * Browser tests for the Gossip view: a node is cut off, and the three failure detectors notice one after
 * another.
 */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { openPage, speed, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test('gossip: a node is cut off, suspected and declared dead, then refutes it', async ({
  page,
}) => {
  await openPage(page);
  await openView(page, 'Gossip');
  await expect(page.getByText('Nodes gossip once they are in a swarm')).toBeVisible();
  await openView(page, 'Gossip experiments');
  // The 50-node gossip demo works without a swarm.
  await expect(page.getByText(/All 50 knew after \d rounds/)).toBeVisible();
  const counts = page.locator('.gossip-strip[aria-busy="false"] .gossip-count');
  await expect(counts).toHaveCount(2);
  const [off, on] = (await counts.allInnerTexts()).map((text) => Number.parseInt(text, 10));
  expect(off).toBeGreaterThan(10 * on!);

  await speed(page, '10×');
  await type(page, 'node1', 'docker swarm init --advertise-addr eth0', 'To add a manager');
  const answer = await type(page, 'node1', 'docker swarm join-token -q worker', /SWMTKN-\S+\n/);
  const join = `docker swarm join --token ${/SWMTKN-\S+/.exec(answer)![0]} 192.168.0.11:2377`;
  for (const node of ['node2', 'node3']) await type(page, node, join, 'This node joined');
  await openView(page, 'Gossip');
  const node3 = page.locator('[data-object="node:node3"]');
  const cell = (viewer: number, about: number) =>
    page.locator(`[data-belief="node${viewer}:node${about}"]`);
  await expect(cell(1, 3)).toHaveAttribute('data-state', 'alive');
  await speed(page, '1×');

  await node3.click();
  await page.getByRole('button', { name: 'Isolate chaos partition node3' }).click();
  await expect(cell(1, 3)).toHaveAttribute('data-state', 'suspect');
  await expect(page.locator('.board-head')).toContainText(/node3 has \d\.\d s to refute/);
  await expect(node3).toHaveAttribute('data-role', 'running');
  await expect(page.getByRole('img', { name: 'Network partition' })).toBeVisible();
  await expect(cell(1, 3)).toHaveAttribute('data-state', 'dead');
  await expect(page.locator('.board-head p')).toHaveText(
    'The rumor “node3 is dead” has reached 2 of 2',
  );
  // The isolated node suspects the others in turn.
  await expect(cell(3, 1)).toHaveAttribute('data-state', /suspect|dead/);
  await speed(page, '10×');
  await page.getByRole('button', { name: 'Gossip details' }).click();
  const lanes = page.locator('.gossip-detectors li');
  await expect(lanes.nth(0)).toContainText(/dead after \d\.\d s/);
  // The node is marked Down three heartbeat periods (5 s each, plus or minus half a second) after the last
  // heartbeat that arrived.
  await expect(lanes.nth(1)).toContainText(/Down after (?:9|1\d)\.\d s/);
  await expect(lanes.nth(2)).toContainText('a worker has no vote');

  await node3.click();
  await page.getByRole('button', { name: /^Reconnect chaos/ }).click();
  await expect(cell(1, 3)).toHaveAttribute('data-state', 'alive');
  await cell(1, 2).focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(page.locator('.board-card')).toContainText('node1 lists node3 as alive');
  await accessible(page);
});

test('raft: the election experiment runs in the page', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Search' }).click();
  await page.keyboard.type('election experiment');
  await page.getByRole('option', { name: /^Election experiment/ }).click();
  await expect(page.getByText(/Half of 150 crashes had a new leader after \d+ ms/)).toBeVisible();
  await page.getByRole('slider', { name: 'Election timeouts' }).fill('0');
  await expect(page.getByText('most had no leader after 10 s')).toBeVisible();
});
