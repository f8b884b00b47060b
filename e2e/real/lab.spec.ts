/**
 * Integration tests that play the core labs on real engines: every check of every step must pass. Also covers
 * other things that a user can do with a real cluster.
 */
import { expect, test, type Page } from '@playwright/test';
import { openPage, type } from '../helpers/terminal.ts';
import { joinLink } from './address.ts';
import { clearNodes, play, playSequel } from './play.ts';
import { openView } from '../helpers/views.ts';
import { chooseHelp, chooseOnTimeline } from '../helpers/menu.ts';

test('the Swarm lab on real engines', async ({ page }) => {
  await openPage(page, joinLink());
  await expect(page.getByRole('button', { name: 'Real engines' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await play(page, '01-swarm');
  await playSequel(page, '01-swarm-at-work');
});

test('the image lab on a real engine', async ({ page }) => {
  await openPage(page, `${joinLink()}&nodes=1&lab=02-images`);
  await play(page, '02-images');
  await playSequel(page, '02-images-in-layers');
});

test('the quorum lab on real engines', async ({ page }) => {
  await openPage(page, `${joinLink()}&lab=03-quorum`);
  await play(page, '03-quorum');
});

test('the stack lab on real engines', async ({ page }) => {
  await openPage(page, `${joinLink()}&nodes=2&lab=04-stack`);
  await play(page, '04-stack');
  await playSequel(page, '04-stack-rolled-back');
});

test('two incidents in a row on the same real nodes', async ({ page }) => {
  const labs = ['41-requests-hang&variation=6', '39-one-node-missing&variation=2'];
  for (const lab of labs) {
    await openPage(page, lab === labs[0] ? `${joinLink()}&lab=${lab}` : `/?lab=${lab}`);
    if (lab !== labs[0]) await clearNodes(page);
    await page.getByRole('button', { name: 'Allow setup' }).click();
    await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible({
      timeout: 300_000,
    });
    await expect(page.locator('.guide [role="alert"]')).toHaveText([]);
    await expect(page.locator('.status-board')).toContainText('node3 ready');
    await chooseHelp(page, 'Do it for me');
    await expect(page.locator('.incident-line')).toContainText('Resolved', { timeout: 120_000 });
  }
});

test('a returning member gets the same cluster', async ({ page }) => {
  await openPage(page, joinLink());
  await type(
    page,
    'node1',
    'echo here >/root/mark; docker version -f {{.Server.Version}}',
    /\n\d+\.\d+\.\d+/,
  );
  await page.reload();
  await type(page, 'node1', 'cat /root/mark', /\nhere\n/);
  await type(
    page,
    'node1',
    'chaos cut node1 node2; ping -c1 -W1 node2',
    /cut node1 <-> node2[^]*100% packet loss/,
  );
  await type(page, 'node1', 'chaos undo; ping -c5 -W1 node2', /undone[^]* [1-5] packets received/);
});

test('a published port opens in its own tab', async ({ page, context }) => {
  await openPage(page, joinLink());
  await type(page, 'node2', 'docker run -d -p 8081:80 nginx:1.12', /[0-9a-f]{64}/);
  await page.locator('.react-flow__node').nth(1).click();
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Open node2:8081' }).click();
  await expect((await opened).getByRole('heading', { name: 'Welcome to nginx!' })).toBeVisible();
});

test("engines report which peers they consider alive, and kernels report a request's path", async ({
  page,
}) => {
  await openPage(page, `${joinLink()}&nodes=2`);
  await type(page, 'node1', 'docker run -d --name web -p 8082:80 nginx:1.12', /[0-9a-f]{64}/);
  await openView(page, 'Request');
  await type(page, 'node2', 'curl -s --retry 9 --retry-connrefused node1:8082', /Welcome/);
  await expect(page.getByText('Answered by web on node1')).toBeVisible();
  const init =
    'docker swarm init --advertise-addr eth0 >/dev/null; docker swarm join-token -q worker';
  const [token] = /SWMTKN-\S+/.exec(await type(page, 'node1', init, /SWMTKN-\S+\n/))!;
  await type(page, 'node2', `docker swarm join --token ${token} node1:2377`, /joined a swarm/);
  const service = 'docker service create -q --name mesh --constraint node.role==worker -p 80:80';
  await type(page, 'node1', `${service} nginx:1.12`, /[a-z0-9]{25}\n/);
  await type(page, 'node1', 'curl -s --retry 20 --retry-connrefused localhost', /Welcome/);
  await expect(page.getByText(/Answered by mesh\.1.* on node2/)).toBeVisible();
  await openView(page, 'Gossip');
  const views = page.getByRole('table', { name: 'Who believes what' });
  await expect(views.getByText('alive')).toHaveCount(2);
  await openView(page, 'Overview');
  await sendTraffic(page);
});

/** Sends traffic to the service `mesh` during a rolling update, and then crashes the node that runs it. */
async function sendTraffic(page: Page): Promise<void> {
  const strip = page.getByRole('region', { name: 'Requests to port 80' });
  await page.getByRole('button', { name: 'Send traffic to port 80', exact: true }).first().click();
  await expect(strip).toContainText(/:80 [1-9]\d* answered/);
  const update = 'docker service update -d --update-order start-first --image nginx:1.13 mesh';
  await type(page, 'node1', update, /\nmesh\n/);
  await expect(strip.getByRole('listitem')).toContainText(['nginx:1.12', 'nginx:1.13']);
  await type(
    page,
    'node1',
    'chaos traffic',
    /answered: \d+\n +nginx:1.12: \d+\n +nginx:1.13: \d+\nfailed/,
  );
  await type(
    page,
    'node1',
    'chaos traffic 80 5 on node2; chaos crash node2; chaos traffic reset',
    /cleared/,
  );
  await strip
    .getByRole('button', { name: /failed \(/ })
    .last()
    .click();
  await expect(strip.getByRole('status')).toContainText('went to node2, which is down');
  await chooseOnTimeline(page, 'Stop traffic');
  await expect(page.locator('.story')).toContainText('chaos traffic stop');
}
