/** A browser test of a script that drives an embedded cluster. */
import { expect } from '@playwright/test';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { embed } from '../helpers/cluster.ts';
import { test } from '../helpers/journey.ts';

test('a script receives events, seeks back in time and exports the run', async ({ page }) => {
  const commands = 'docker swarm init\ndocker service create -d --name web nginx:alpine';
  const { cluster } = await embed(page, { nodes: '1', commands, speed: '10' });
  const heard = await page.locator('drydock-cluster').evaluateHandle((element: DrydockCluster) => {
    const lines: string[] = [];
    element.addEventListener('command', ({ detail }) =>
      lines.push(`${detail.node}$ ${detail.text}`),
    );
    element.addEventListener('change', ({ detail: { services } }) =>
      lines.push(services.map(({ running, wanted }) => `${running}/${wanted}`).join()),
    );
    return lines;
  });
  const wanted = async () => (await cluster.state()).services.map((each) => each.wanted);
  await cluster.play('docker service scale -d web=2\nwait service web has 2 running tasks');
  await expect.poll(() => heard.jsonValue()).toContain('2/2');
  expect(await heard.jsonValue()).toContain('node1$ docker service scale -d web=2');

  await cluster.pause();
  const two = await cluster.state();
  expect(two).toMatchObject({ isPaused: true, leader: 'node1', nodes: [{ role: 'leader' }] });
  await cluster.resume();
  await cluster.play('wait 1\ndocker service scale -d web=3');
  await expect.poll(wanted).toEqual([3]);
  await cluster.seek(two.seconds);
  await expect.poll(wanted).toEqual([2]);
  const link = await cluster.link();
  await cluster.reset();
  await expect.poll(wanted).toEqual([1]);

  const { cluster: other } = await embed(page, { run: link });
  expect((await other.state()).services).toMatchObject([{ name: 'web', wanted: 2 }]);
  expect(await other.screen('node1')).toContain('web scaled to 2');
});
