/** Browser tests for every view, preset failures, the editor, and archives dropped onto the page. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { embed } from '../helpers/cluster';
import { skipPreloading } from '../helpers/preloading';
import { enter, openPage, prompt, shows, speed, type } from '../helpers/terminal';
import { openView } from '../helpers/views';
import { chooseFromMenu } from '../helpers/menu';

test.beforeEach(skipPreloading);

/** A gzipped `docker save` archive of the image `dropped:1`, which has one layer with /etc/greeting. */
const ARCHIVE =
  'H4sIAAAAAAACA+3bTWvbMBgH8Jz3KYzOWyvLeolzzXWwMXrZRih6c+LhRMFWYCHku09KG2jLRkpZvRX+PwyOJdmyeP' +
  'zYlyed3vv+Kup+8npoIjk/7ZMne8YftN23KyHFpKCTEeyGvHg6ylz/IR/t9WvPkYOqhPhD/H/3WwpGJ4VA/EeJ/7L3' +
  'Prab5b/J//wKqB7Hv0wvBYb8H8PKd10omj6si7CLQ+v8uwkAAAAAAAAAAAAAAAAAAAAAALwNpuKGiZqLynPnJbeVaq' +
  'ZOcCZSq9eGU6tobZSykjlDufGMltIJyqWikvmrH0PYXJjjUv2XKOWT+i/FUhPqv0ZwILq3qzZ6G3e9J7OC6LWTnLwv' +
  'SBjyYddudj/zoQ2bpl2mpgOZr13afydWx9xz/bCIkCyOeXDvdfR5FGGUVR9ombYbSmen7Vs+a9UOMfT7fKHDc8bfD7' +
  'k1+RQy//T5a3Ges3h8B8dFGt6HEJvhdLtxvz2trMu1zkO+lmub5rZ1w2kVw0ozIWe6sZxV3jTpUZ9Wda14aRQ1VlbT' +
  'Wlbp6S8bV0rLTOqonfCMq5oZ56dS0rK207Tw49uL/1pv2sYP8Tl5/FKX8p+V5dP6T84p8n8MKffm58Qmf+VjkPPri9' +
  '+GG728yy/Xh+3Wu1lJcl5+vEvC3NGd/3uQUmeBTzEAAAAAAAAAAAAAAAAAAMCL/QKIoxWIAFAAAA==';

/** For single-node tests: two more nodes would take time to start. */
const ONE = '/?nodes=1';

/** Drops a file with these bytes onto the page, as a user would. */
async function drop(page: Page, name: string, base64: string): Promise<void> {
  await page.evaluate(
    ([file, text]) => {
      const bytes = Uint8Array.from(atob(text!), (letter) => letter.charCodeAt(0));
      const data = new DataTransfer();
      data.items.add(new File([bytes], file!));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true }));
    },
    [name, base64],
  );
}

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
  await expect(view.locator('.isolation-boundary[data-sharing="own"]')).toHaveCount(5);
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

test('a file can be edited next to the terminal', async ({ page }) => {
  await openPage(page, ONE);
  await type(page, 'node1', 'edit app.py');
  await expect(page.locator('.cm-content')).toBeFocused();
  await page.keyboard.type('print("hello World!")');
  await page.keyboard.press('Control+s');
  await expect(page.getByText('Saved /root/app.py on node1.')).toBeVisible();
  await accessible(page);
  await page.locator('.terminal-screen').first().click();
  await enter(page, 'cat app.py');
  await shows(page, 'print("hello World!")');
});

test('a dropped archive is loaded, and a bad one is rejected', async ({ page }) => {
  await openPage(page, ONE);
  await prompt(page);
  await drop(page, 'noise.tar', btoa('x'.repeat(2000)));
  await expect(page.getByRole('alert')).toContainText('was rejected, and nothing was changed');
  await drop(page, 'dropped.tar.gz', ARCHIVE);
  await expect(page.getByText('node1: Loaded image: dropped:1')).toBeVisible();
  await expect(page.locator('.layers-row')).toContainText('COPY greeting /etc/greeting');
  await page.locator('.layers-file', { hasText: 'greeting' }).click();
  await page.getByRole('button', { name: 'Open file' }).click();
  await expect(page.locator('.file-pane pre')).toContainText('hello from outside');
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

test('services: explains why a task is pending and how to fix it, and shows a hint', async ({
  page,
}) => {
  await openPage(page, ONE);
  await speed(page, 'max');
  await type(page, 'node1', 'docker swarm init', 'is now a manager');
  const create = 'docker service create -d --name db --constraint disk==ssd redis';
  await type(page, 'node1', create, /\n[a-z0-9]{25}\n/);
  await expect(page.getByRole('note')).toContainText('--constraint-rm disk==ssd');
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

test('request: traces each hop and shows where a request stopped', async ({ page }) => {
  const { cluster, view } = await embed(page, { view: 'request', speed: '20' });
  await cluster.type('node1', 'chaos demo mesh-cut\n');
  await cluster.waitFor('Demo finished.', 600);
  await view.locator('.hops').getByRole('button', { name: 'Details' }).click();
  await expect(view.locator('.hops')).toContainText('round robin picks');
  await view
    .locator('.request-list')
    .getByRole('button', { name: /timed out/ })
    .click();
  await expect(view.locator('.hops-result')).toContainText(
    'node3 sent the request to node2, but that link was cut',
  );
  await accessible(page);
});

test('topology: every failure can be caused and undone with the mouse', async ({ page }) => {
  await openPage(page);
  await prompt(page);
  await page.locator('.react-flow__node').nth(1).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /Fill the disk/ }).click();
  await expect(page.locator('.machine').nth(1)).toContainText('the disk is full');
  await page.getByRole('link', { name: 'chaos disk-full node2' }).click();
  await expect(page.locator('.inspector h2')).toHaveText('chaos disk-full node2');
  await page.locator('.react-flow__pane').click({ button: 'right', position: { x: 20, y: 10 } });
  await page.getByRole('menuitem', { name: /Undo the last fault/ }).click();
  await expect(page.locator('.machine').nth(1)).not.toContainText('the disk is full');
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
  await expect(view.getByRole('alert')).toContainText("Couldn't connect");
});
