/** Journeys through the views of a cluster. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { button } from '../helpers/class-steps.ts';
import { start, test } from '../helpers/journey.ts';
import { expectToFit } from '../helpers/layout.ts';
import { chooseOnTimeline } from '../helpers/menu.ts';
import { openPage, speed, type } from '../helpers/terminal.ts';
import { openView, VIEWS } from '../helpers/views.ts';

/** What each view says about a swarm that runs the service web. */
const CONTENTS: Readonly<Record<(typeof VIEWS)[number], string | RegExp>> = {
  Overview: 'web.3',
  App: 'web',
  Services: '3 desired, 3 running',
  Request: /web\.\d/,
  Compose: /compose/i,
  Raft: '3 of 3: quorum',
  Gossip: 'alive',
  Layers: 'nginx',
  Processes: 'nginx: master',
  'Container runtimes': 'runc',
  'Swarm, Kubernetes and Mesos': '5 min 53 s',
  LinuxKit: 'Build an example',
  'Election experiment': /Half of 150 crashes had a new leader after \d+ ms/,
  'Gossip experiments': /All 50 knew after \d rounds/,
};

test('every view shows its subject and fits a laptop', async ({ page }) => {
  // The table of views can't be imported outside the page. Beyond only holds the views of the More menu.
  const table = readFileSync('src/ui/views/navigation/table.ts', 'utf8');
  const titles = table.match(/(?<=(title:|',) (t`|'))[^`']+/g)!;
  expect(titles.toSorted()).toEqual([...VIEWS, 'Beyond'].toSorted());

  await page.setViewportSize({ width: 1366, height: 657 });
  await start(page, '/?nodes=3&managers=3&seed=1');
  await speed(page, '10×');
  const create = 'docker service create -q --name web -p 80:80 --replicas 3 nginx';
  await type(page, 'node1', `${create} && curl -s 127.0.0.1 | grep title`, 'Welcome to nginx!');
  await button(page, 'Pause time').click();
  for (const view of VIEWS)
    await test.step(view, async () => {
      await openView(page, view);
      await expect(page.getByRole('tabpanel', { name: view })).toContainText(CONTENTS[view]);
      await expectToFit(page, view);
    });

  await test.step('a message on the Raft board is dropped from its card', async () => {
    await openView(page, 'Raft');
    await page.getByRole('button', { name: 'Next message' }).click();
    await page.locator('[data-object="node:node1"]').click();
    const card = page.getByRole('dialog');
    await card.getByRole('button', { name: /^Send a write/ }).click();
    await page
      .getByRole('button', { name: /node1 to node2: Store entry/ })
      .first()
      .click();
    await expect(card).toContainText('asks node2 to append entry');
    await card.getByRole('button', { name: /^Drop/ }).click();
    await expect(page.getByRole('button', { name: /Store entry \d+, lost/ })).toBeVisible();
  });
});

test('the More views step down to runc, compare three orchestrators, and show a LinuxKit system', async ({
  page,
}) => {
  await start(page, '/?nodes=1');
  await openView(page, 'Container runtimes');
  const next = page.getByRole('group', { name: 'Steps', exact: true }).getByText('Next');
  const processes = page.locator('.runtime-processes');
  await page.getByRole('button', { name: 'kubelet, CRI-O' }).click();
  await page.locator('.runtime-map').getByRole('button', { name: /^runc/ }).click();
  await expect(processes).toContainText('conmonrunc create');
  await next.click();
  await expect(processes).toContainText('conmonrunc init');

  await openView(page, 'Swarm, Kubernetes and Mesos');
  const results = page.locator('.loop-lane output');
  await expect(results).toContainText(['18 s', '5 min 53 s', '84 s']);
  await page.getByLabel('tolerationSeconds').fill('0');
  await page.getByRole('button', { name: 'Disconnect', exact: true }).click();
  await expect(results).toContainText(['with two', 'with two', 'never two']);
  await accessible(page);
  await button(page, 'Default timers').click();
  await expect(page.getByRole('table', { name: /^Default timers/ })).toContainText(
    'tolerationSeconds',
  );
  await page.keyboard.press('Escape');

  await openView(page, 'LinuxKit');
  await speed(page, '10×');
  const file = String.raw`printf 'services:\n- name: one\n  image: busybox\n' > a.yml`;
  await type(page, 'node1', `${file}; linuxkit build -f tar a.yml`, 'Create OCI config');
  await expect(page.locator('.kit-contents')).toContainText('/containers/services/one');
  await expect(page.locator('.kit-yaml [data-chosen=true]')).toHaveText([
    '- name: one',
    'image: busybox',
  ]);
});

test('a service is explained, sent traffic and forked', async ({ page }) => {
  await start(page, '/?nodes=1');

  await test.step('services: explains why a task is pending and how to fix it, and shows a hint', async () => {
    await speed(page, '10×');
    await type(page, 'node1', 'docker swarm init', 'join-token manager');
    const create = 'docker service create -d --name db --constraint disk==ssd redis';
    await type(page, 'node1', create, /\n[a-z0-9]{25}\n/);
    await expect(page.locator('.adviser')).toContainText('--constraint-rm disk==ssd');
    await openView(page, 'Services');
    await expect(page.locator('.why td[data-fails="true"]')).toHaveText('not disk==ssd');
    await accessible(page);
    await page.locator('.service').getByRole('button', { name: 'Why?' }).click();
    const fix = 'docker service update -d --constraint-rm disk==ssd db';
    await expect(page.locator('.why-change')).toHaveText(fix);
    await page.getByRole('button', { name: 'Close the explanation' }).click();
    await type(page, 'node1', fix, /\ndb\n/);
    await expect(page.locator('.loop[data-closed="true"]')).toContainText('1 desired, 1 running');
    await page.locator('.service').getByRole('button', { name: 'Tasks' }).click();
    await page.getByRole('button', { name: 'Scale up docker service scale -d db=2' }).click();
    await expect(page.locator('.slots li')).toHaveCount(2);
  });

  await test.step('traffic reaches a published port', async () => {
    await openView(page, 'Overview');
    await type(
      page,
      'node1',
      'docker service create -q --name web -p 80:80 nginx; echo up$?',
      'up0',
    );
    await speed(page, '1×');
    await page.getByRole('button', { name: 'Send traffic to port 80' }).click();
    const strip = page.getByRole('region', { name: 'Requests to port 80' });
    await expect(strip).toContainText(/:80 [1-9]\d+ answered/);
    await chooseOnTimeline(page, 'Stop traffic');
  });

  await test.step('a what-if compares two forks', async () => {
    await button(page, 'Search').click();
    await page.keyboard.type('What if: fork');
    await page.getByRole('option', { name: 'What if: fork' }).click();
    const dialog = page.getByRole('dialog', { name: 'What if' });
    await dialog.getByRole('radio', { name: 'Scale web' }).check();
    await button(page, 'Compare').click();
    await expect(dialog.getByRole('region', { name: 'web scaled to 3' })).toContainText('web 3/3');
  });
});

test('a large cluster spreads a rumor and finds a node', async ({ page }) => {
  await openPage(page, '/?nodes=51&managers=1');
  const headline = page.locator('.racks h2');
  await expect(headline).toHaveText('51 nodes are Ready');
  await page.getByRole('searchbox', { name: 'Find a node' }).fill('42');
  await page.keyboard.press('Enter');
  await expect(page.locator('.racks-inside')).toContainText('node42');
  await page.getByRole('button', { name: 'All nodes' }).click();
  await openView(page, 'Gossip');
  await page.getByRole('button', { name: 'Power off a node' }).click();
  await expect(headline).toContainText('reached every running node');
});
