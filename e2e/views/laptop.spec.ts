/** Browser tests of busy views in the room that a laptop leaves above a terminal of twelve rows. */
import { expect, test, type Page } from '@playwright/test';
import { shot } from '../helpers/class-steps.ts';
import { layoutProblems } from '../helpers/layout.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, shows, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

test.beforeEach(skipPreloading);
test.use({ viewport: { width: 1366, height: 657 } });

const object = (page: Page, name: string) => page.locator(`[data-object="${name}"]`).first();
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const run = (page: Page, line: string) => type(page, 'node1', `${line}; echo ok$?`, 'ok0');

async function expectReadable(page: Page, name: string): Promise<void> {
  const problems = () => layoutProblems(page, '.canvas-view');
  await expect
    .configure({ soft: true })
    .poll(problems, { message: name, timeout: 2500 })
    .toEqual([]);
  await shot(page, name);
}

test('Raft and Gossip show seven managers, with their faulty links', async ({ page }) => {
  await openPage(page, '/?nodes=7&managers=7');
  await prompt(page);
  await openView(page, 'Raft');
  await expect(page.locator('.board-disc b')).toHaveCount(7);
  await expectReadable(page, 'raft');
  await run(page, 'chaos loss node1 node4 50; chaos cut node2 to node5; chaos duplicate all 10%');
  for (const view of ['Raft', 'Gossip'] as const) {
    await openView(page, view);
    await expect(object(page, 'fault:loss')).toHaveText('50% loss');
    await expect(
      page.getByRole('img', { name: 'The link from node2 to node5 is cut.' }),
    ).toHaveCount(1);
    await expect(object(page, 'fault:duplicate')).toHaveText('all links: 10% duplicated');
    await expectReadable(page, `${view}-faults`);
  }
  await object(page, 'fault:loss').click();
  await shot(page, 'link-menu');
  await page.getByRole('menuitem').first().click();
  await expect(object(page, 'fault:loss')).toHaveCount(0);

  await object(page, 'node:node7').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Delete node A rewind brings it back' }).click();
  await run(page, 'chaos partition node1,node2');
  await openView(page, 'Raft');
  await expect(object(page, 'node:node7')).toHaveAttribute('data-role', 'deleted');
  await expect(page.locator('.board-disc b')).toHaveCount(7);
  await expectReadable(page, 'raft-partition');
  await page.setViewportSize({ width: 720, height: 657 });
  await expectReadable(page, 'raft-narrow');
});

test('Layers shows six layers, and follows a task like Processes', async ({ page }) => {
  await openPage(page, '/?example=layers');
  await expect(object(page, 'container:two')).toBeVisible({ timeout: 60_000 });
  await run(page, 'docker exec one sh -c "echo >> /data.db"; docker exec one rm /etc/motd');
  await expect(object(page, 'file:one:/etc/motd')).toBeVisible();
  await expect(object(page, 'file:one:/data.db')).toBeVisible();
  await expectReadable(page, 'layers-copy');
  await run(
    page,
    `sed -i '$d' Dockerfile; printf 'RUN touch /%s\\n' a b >> Dockerfile; docker build -qt shop .`,
  );
  await expect(button(page, 'Show the old image')).toBeVisible();
  await expectReadable(page, 'layers-six');
  await expect
    .soft(page.locator('.layers-row[data-object^="layer:"]'))
    .toHaveCount(6, { timeout: 2500 });

  await run(
    page,
    'docker swarm init --advertise-addr eth0; docker service create -q --name web nginx',
  );
  await openView(page, 'Overview');
  await object(page, 'task:web.1').click();
  await button(page, /^Hang/).click();
  await expect(page.locator('.inspector')).toContainText('The container hangs');
  await expect.soft(button(page, /^Resume chaos/)).toBeInViewport({ timeout: 2500 });
  await shot(page, 'task-hung');
  await button(page, /^Resume chaos/).click();
  await button(page, 'Show layers').click();
  await expect(object(page, 'container:web.1')).toHaveAttribute('data-current', 'true');
  await page.getByLabel('File to read').fill('/etc/hostname');
  await page.keyboard.press('Enter');
  await expect(button(page, /^Read$/)).toBeEnabled();
  await button(page, /^Read$/).click();
  await shows(page, /cat \/etc\/hostname\n\w{12}\n/);
  await expectReadable(page, 'layers-task');
  await button(page, 'Show processes').click();
  await expect(page.locator('.isolation')).toContainText('web.1');
  await expectReadable(page, 'processes-task');
});

test('one host shows a grace period, a restart delay and failing health checks', async ({
  page,
}) => {
  await openPage(page, '/?nodes=1');
  const check = '--health-cmd false --health-interval 1s --health-retries 99';
  await run(page, `docker run -d --name sick ${check} alpine sleep 1d`);
  await run(page, 'docker run -d --name loop --restart always alpine false');
  await run(page, 'docker run -d --name slow alpine sleep 1d');
  await type(page, 'node1', 'docker stop -t 60 slow');
  const timers = { slow: 'stop-grace', loop: 'restart', sick: 'health' };
  for (const [name, kind] of Object.entries(timers))
    await expect(object(page, `container:${name}`).locator(`[data-timer="${kind}"]`)).toBeVisible();
  await expectReadable(page, 'host-timers');
});
