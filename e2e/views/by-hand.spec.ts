/** Browser tests of a live swarm's messages, timers and nodes, handled by clicks in the Raft and Gossip views. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { shot } from '../helpers/class-steps.ts';
import { expectToFit } from '../helpers/layout.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, shows } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

test.beforeEach(skipPreloading);
test.use({ viewport: { width: 1366, height: 657 } });

const node = (page: Page, name: string) => page.locator(`[data-object="node:${name}"]`);
const waiting = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name }).and(page.locator('[data-fate="waiting"]')).first();
const choose = (page: Page, name: RegExp) =>
  page.locator('.board-card').getByRole('button', { name }).click();

async function stepUntil(page: Page, isThere: () => Promise<boolean>): Promise<void> {
  const inFlight = () =>
    page
      .locator('[data-message]')
      .evaluateAll((all) => all.map((each) => each.getAttribute('data-message')).join());
  for (let steps = 0; !(await isThere()); steps++) {
    expect(steps).toBeLessThan(30);
    const before = await inFlight();
    await page.getByRole('button', { name: 'Next message' }).click();
    await expect.poll(inFlight).not.toBe(before);
  }
}

async function openPaused(page: Page, view: 'Raft' | 'Gossip'): Promise<void> {
  await openPage(page, '/?nodes=5&managers=3&seed=1');
  await prompt(page);
  await openView(page, view);
  await page.getByRole('button', { name: 'Next message' }).click();
  await expect(page.getByRole('button', { name: 'Resume time' })).toBeVisible();
  await expect(waiting(page, /./)).toBeVisible();
}

test('raft: a write commits without a dropped copy, and a timer starts an election', async ({
  page,
}) => {
  await openPaused(page, 'Raft');
  await node(page, 'node1').click();
  await choose(page, /^Send a write docker node update/);
  await shows(page, /--label-add x=1/);
  const copy = waiting(page, /node1 to node2: Store entry/);
  await expect(copy).toBeVisible();
  const entry = (name: string) =>
    page.getByRole('row', { name: `Log of ${name}` }).getByRole('button', { name: /x=1/ });
  await expect(entry('node1')).toHaveAttribute('data-state', 'uncommitted');
  await expectToFit(page, 'a write in flight');
  await copy.click();
  await expect(page.locator('.board-card')).toContainText('asks node2 to append entry');
  await shot(page, 'raft-write');
  await accessible(page);
  await choose(page, /^Drop chaos drop message \d+/);
  await expect(page.getByRole('button', { name: /Store entry \d+, lost/ })).toBeVisible();
  await stepUntil(
    page,
    async () => (await entry('node1').getAttribute('data-state')) === 'committed',
  );
  await expect(entry('node3')).toBeVisible();
  await expect(entry('node2')).toHaveCount(0);
  await shot(page, 'raft-committed');

  await node(page, 'node1').click();
  await choose(page, /^Power off/);
  await expect(node(page, 'node1')).toHaveAttribute('data-role', 'off');
  await page.getByRole('button', { name: 'node3: Time out' }).click();
  await expect(node(page, 'node3')).toHaveAttribute('data-role', 'candidate');
  await stepUntil(page, () => waiting(page, 'node3 to node2: Vote for me').isVisible());
  await shot(page, 'raft-election');
});

test('gossip: a delayed ping makes its sender ask the others, by keyboard', async ({ page }) => {
  await openPaused(page, 'Gossip');
  const ping = waiting(page, /Ping: are you there/);
  await stepUntil(page, () => ping.isVisible());
  const [from, to] = (await ping.getAttribute('aria-label'))!.match(/node\d/g)!;
  await ping.press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: /^Delay/ })).toBeFocused();
  await page.keyboard.press('Enter');
  await stepUntil(page, () => waiting(page, `Ping ${to} for me`).isVisible());
  await expect(page.locator('.board-head')).toContainText(`${from} gets no answer from ${to}`);
  await expect(page.locator(`[data-belief="${from}:${to}"][data-probed="true"]`)).toHaveText(
    'alive',
  );
  await shot(page, 'gossip-indirect');
  await expectToFit(page, 'an indirect probe');
  await accessible(page);
});
