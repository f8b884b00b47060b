/** The Overview's marks on real engines: it draws what the engines report, and invents no countdown. */
import { expect, test } from '@playwright/test';
import { openPage, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { joinLink } from './address.ts';

test('requests wait and fail at a dead node, and a click on its mark repairs it', async ({
  page,
}) => {
  await openPage(page, `${joinLink()}&nodes=3`);
  const init = await type(
    page,
    'node1',
    'docker swarm init --advertise-addr eth0',
    'To add a manager',
  );
  const [token] = /SWMTKN\S+/.exec(init)!;
  for (const node of ['node2', 'node3'])
    await type(page, node, `docker swarm join --token ${token} 192.168.0.11:2377`, 'joined');
  const create = 'docker service create -q --name web --replicas 3 -p 80:80 nginx';
  await type(page, 'node1', `${create}; chaos traffic 80 10`, 'sending 10');
  await type(page, 'node1', 'chaos kill wbe; echo status $?', /web.*\nstatus 2/);
  await type(page, 'node1', 'chaos crash node3', 'powered off');
  await expect(page.locator('.mark-queue').first()).toBeVisible();
  await expect(page.locator('.mark-badge').first()).toBeVisible();
  await page.screenshot({ path: test.info().outputPath('dead-node.png') });
  await expect(page.locator('[data-timer]').filter({ hasText: /\d s\b/ })).toHaveCount(0);
  await page.locator('.fault-mark').click();
  await page.getByRole('menuitem').first().click();
  await expect(page.locator('.fault-mark')).toHaveCount(0);
  await expect(page.locator('.mark-badge')).toHaveCount(0);
  await openView(page, 'App');
  await expect(page.getByRole('tabpanel', { name: 'App' })).toContainText(/simulat/);
  await openView(page, 'Request');
  await page.screenshot({ path: test.info().outputPath('request.png') });
});
