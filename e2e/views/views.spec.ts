/** Browser tests for the details of the views, and for preset failures. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { embed } from '../helpers/cluster.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, speed, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { chooseFromMenu } from '../helpers/menu.ts';

test.beforeEach(skipPreloading);

test('layers: copy-up, whiteouts, sharing, a build', async ({ page }) => {
  const { cluster, view } = await embed(page, {
    engine: '29',
    view: 'layers',
    nodes: '1',
    speed: '20',
  });
  await expect(view.getByText('node1 has no image yet')).toBeVisible();
  await cluster.play('docker run -d --name web nginx:1.13');
  await expect(view.locator('[data-object="layer:1"]')).toBeVisible();
  await cluster.play('docker create --name idle nginx:1.13');
  await cluster.resume(1);
  await cluster.play('docker exec web sh -c "echo x >> /etc/issue; rm /etc/host.conf"');
  await expect(view.locator('.layers-flight')).toBeAttached();
  const caption = view.locator('.layers-caption');
  await expect(caption).toContainText(/copied up the whole file: \d+ B in .* ms/);
  await expect(view.locator('[data-object="file:web:/etc/host.conf"]')).toContainText('whiteout');
  await expect(view.locator('.story')).toContainText('/etc/issue is copied up');
  await view.getByRole('button', { name: '/etc/issue in web' }).click();
  await expect(view.getByText('web: read from its own layer.')).toContainText(
    'idle: read from layer 1.',
  );
  await accessible(page);
  await expect(view.locator('.layers-row')).toHaveCount(3);
  await expect(view.getByRole('button', { name: '/etc/issue in layer 1' })).toBeVisible();
  await view.getByRole('button', { name: 'Open file' }).click();
  await expect(view.locator('.file-pane pre span[data-kind="in"]')).toContainText('x');
  await accessible(page);

  await cluster.resume(20);
  const file = 'FROM nginx:1.13\\nCOPY page /page\\nRUN echo built > /built\\n';
  await cluster.run('node1', `mkdir b; printf '${file}' > b/Dockerfile; echo one > b/page`);
  await cluster.play('docker build -q -t mine b');
  await cluster.play('echo two > b/page; docker build -t mine b');
  await cluster.waitFor('naming to docker.io/library/mine', 60);
  await expect(view.locator('[data-verdict="first-miss"]')).toContainText('COPY page');
  await expect(caption).toContainText(/First miss: COPY page \/page .*page/);
  await view.getByLabel('Compare with').selectOption('Related images');
  await expect(caption).toContainText('Sharing saves');
  await accessible(page);
});

test('containers: processes, namespaces, limits, network', async ({ page }) => {
  const { cluster, view } = await embed(page, { view: 'containers', nodes: '1', speed: '20' });
  await expect(view.getByText('node1 has no container yet')).toBeVisible();
  await cluster.play('docker run -d --name web -p 8080:80 --memory 64m --pids-limit 20 nginx:1.13');
  await expect(
    view.getByRole('button', {
      name: /^nginx: master.*PID (?!1 )\d+ on the host, PID 1 in the container/,
    }),
  ).toBeVisible();
  // With cgroup v2, a container also has its own cgroup namespace.
  await expect(view.locator('.isolation-boundary[data-sharing="own"]')).toHaveCount(6);
  await expect(view.getByRole('meter', { name: 'Memory' })).toContainText('of 64MiB');
  await accessible(page);
  await view
    .getByRole('button', { name: /^nginx: worker process/ })
    .first()
    .click();
  await expect(view.locator('.fact-processes')).toContainText('nginx: worker process');
  await view.getByRole('tab', { name: 'Network' }).click();
  await expect(view.locator('.fact-network')).toContainText('0.0.0.0:8080 → 80/tcp');
  await expect(view.locator('.fact-network')).toContainText('docker0');
  await view.getByRole('tab', { name: 'Mounts' }).click();
  await expect(view.locator('.fact-mounts')).toContainText('/etc/resolv.conf');
  await accessible(page);
  await cluster.play('docker stop web');
  await expect(view.locator('.container-stopped')).toContainText('The container exited with code');
});

test('raft: a preset failure, its safety properties and its elections', async ({ page }) => {
  await openPage(page);
  await prompt(page);
  await chooseFromMenu(page, 'Failure demos');
  await accessible(page);
  await speed(page, '10×');
  await page.getByRole('button', { name: 'Network partition' }).click();
  await expect(page.locator('.failures-state').getByText('Finished')).toBeVisible();
  await expect(page.locator('.raft .board-disc[data-role="leader"]')).toHaveCount(1);
  await expect(page.locator('.raft .board-side')).toHaveText('3 of 3: quorum');
  await page.locator('.raft [data-object="node:node1"]').click();
  await page.locator('.board-card').getByRole('button', { name: 'Inspect' }).click();
  await expect(page.locator('.inspector [open]')).toContainText('Match index');
  await accessible(page);
  await page.keyboard.press('Escape');
  await page
    .getByRole('row', { name: 'Log of node1' })
    .getByRole('button', { name: /label node\d demo=write-2, committed/ })
    .click();
  await expect(page.locator('.inspector')).toContainText('Raft log');
  await page.getByRole('button', { name: 'Raft details' }).click();
  await expect(page.locator('.raft-events')).toContainText('Leader node1 steps down');
  await expect(page.locator('.raft-safety li[data-broken="false"]')).toHaveCount(6);
  await accessible(page);
  // After switching from a view's tab to a node's tab, keystrokes go to the node.
  await openView(page, 'Services');
  await type(page, 'node2', 'hostname', /\nnode2/);
});

test('request: traces each hop and shows where a request stopped', async ({ page }) => {
  const { cluster, view } = await embed(page, { view: 'request', speed: '20' });
  await cluster.type('node1', 'chaos demo mesh-cut\n');
  await cluster.waitFor('Demo finished.', 600);
  await view.locator('.hops').getByRole('button', { name: 'Details' }).click();
  await expect(view.locator('.hops')).toContainText('round robin picks');
  await view.getByRole('button', { name: 'Requests, newest first' }).click();
  await view.getByRole('menuitemradio', { name: /timed out|gave up/ }).click();
  await expect(view.locator('.request-result')).toContainText(
    'node3 sent the request to node2, but that link was cut',
  );
  await accessible(page);
});

test('a published port opens as it would in a browser', async ({ page }) => {
  const { cluster, view } = await embed(page, { view: 'topology', speed: '20' });
  await cluster.play('docker run -d --name web -p 8080:80 nginx');
  // The server takes a moment to start listening.
  const { stdout } = await cluster.run('node1', 'until curl -s localhost:8080; do sleep 1; done');
  expect(stdout).toContain('Welcome to nginx!');
  await view.getByRole('button', { name: ':8080', exact: true }).click();
  const frame = view.frameLocator('.web iframe');
  await expect(frame.getByRole('heading')).toHaveText('Welcome to nginx!');
  await accessible(page);
  await view.getByLabel('Address').fill('node2:8080');
  await view.getByLabel('Address').press('Enter');
  await expect(view.getByRole('alert')).toContainText('ERR_CONNECTION_REFUSED');
});
