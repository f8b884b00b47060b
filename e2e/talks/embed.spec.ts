/** Browser tests for clusters embedded in other pages: the example course page and a cross-origin page. */
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { accessible } from '../helpers/accessible.ts';
import { Site } from '../helpers/site.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const COURSE = readFileSync('docs/examples/course-page.html', 'utf8');

let site: Site;
test.beforeEach(async () => {
  site = new Site();
  await site.open();
});
test.afterEach(() => site.close());

const cluster = (page: Page, at: number) => page.locator('drydock-cluster').nth(at);
const frame = (page: Page, at: number) => cluster(page, at).locator('iframe').contentFrame();

test('a course page embeds three clusters', async ({ page }) => {
  await page.goto(site.put('course.html', COURSE));
  const [first, managers, service] = [0, 1, 2].map((at) => cluster(page, at));

  // The page doesn't steal focus, and a cluster further down doesn't start until the reader scrolls to it.
  await expect(frame(page, 0).locator('.xterm-rows')).toContainText('[node1] ~ #');
  expect(await page.evaluate(() => document.activeElement === document.body)).toBe(true);
  await expect(service!.locator('iframe')).toHaveCount(0);

  await frame(page, 0).locator('.terminal-screen').click();
  await page.keyboard.type('docker swarm init\n');
  await expect(page.getByText('That is a swarm.')).toBeVisible();
  // The shell uses Tab, so a different key moves focus out of the terminal.
  await page.keyboard.press('F6');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'power off the leader' })).toBeFocused();

  await managers!.scrollIntoViewIfNeeded();
  await expect(page.locator('#leader')).toHaveText('node1');
  await page.keyboard.press('Enter');
  await managers!.evaluate((element: DrydockCluster) => element.resume(10));
  await expect(page.locator('#leader')).toHaveText(/node[23]/);
  await frame(page, 1).getByRole('button', { name: 'Start over' }).click();
  await expect(page.locator('#leader')).toHaveText('node1');

  await service!.scrollIntoViewIfNeeded();
  await expect(frame(page, 2).locator('.machine')).toContainText(['web', 'web', 'web']);
  await accessible(page);
  const state = () => first!.evaluate((element: DrydockCluster) => element.state());
  await expect.poll(async () => (await state()).isPaused).toBe(true);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(frame(page, 2).locator('html')).toHaveAttribute('data-theme', 'dark');
  // The course page has the same origin as the embedded clusters, so it would see anything that they stored
  // in the browser.
  const kept = await page.evaluate(async () => [
    localStorage.length,
    (await indexedDB.databases()).length,
  ]);
  expect(kept).toEqual([0, 0]);
});

test('a cross-origin page embeds a cluster', async ({ page }) => {
  const other = new Site();
  await other.open();
  const text = `<!doctype html><script src="${site.address}embed.js"></script>
    <drydock-cluster nodes="2" commands="echo begun"></drydock-cluster>`;
  await page.goto(other.put('strange.html', text).replace('127.0.0.1', 'localhost'));
  const answers = await cluster(page, 0).evaluate(async (element: DrydockCluster) => {
    const version = await element.run('node1', 'docker version -f "{{.Server.Version}}"');
    await element.type('node2', 'echo $((20 + 3))\n');
    await element.waitFor('23', 10);
    const failed = await element.run('node1', 'ls /nosuch');
    const wrong = await element.run('node9', 'true').catch(String);
    const late = await element.waitFor('the swarm has 2 nodes', 1).catch(String);
    return { version: version.stdout, screen: await element.screen('node1'), failed, wrong, late };
  });
  expect(answers).toMatchObject({
    version: expect.stringMatching(/^29\./),
    screen: expect.stringMatching(/\nbegun\n/),
    failed: { exitCode: 2, stderr: expect.stringContaining('No such file') },
    wrong: 'Error: there is no node named node9',
    late: 'Error: "the swarm has 2 nodes" did not become true within 1 s',
  });
  const volumes = await cluster(page, 0).evaluate(async (element: DrydockCluster) => {
    await element.resume(10);
    await element.play(`docker swarm init
      node2$ docker swarm join --token {worker-token} {leader}:2377
      wait node node2 Ready
      node1/b& sleep 1000
      wait 1.5s
      node1:2^ ^C
      leader:2$ read -p 'Name: ' name &&
      > docker volume create $name
      node1/b> data
      wait ok docker volume inspect data
      chaos crash node1
      wait node1 is switched off
      chaos start node1
      wait leader`);
    return element.run('node1', 'docker volume ls -q');
  });
  expect(volumes.stdout).toBe('data\n');
  await other.close();
});
