/** Browser tests of the room for the user's work: programs, files, web pages, the divider and narrow windows. */
import { expect, test, type Page } from '@playwright/test';
import { confirmWith } from '../helpers/confirm.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { run } from '../helpers/scenes.ts';
import { setScreen } from '../helpers/screen.ts';
import { enter, openPage, prompt, rows, shows, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

test.beforeEach(skipPreloading);
test.use({ viewport: { width: 1366, height: 657 } });

const rowsOf = (page: Page) => page.locator('.xterm-rows > div').count();
const expectRows = (page: Page, count: number) => expect.poll(() => rowsOf(page)).toBe(count);
const expectLarge = (page: Page) => expect.poll(() => rowsOf(page)).toBeGreaterThanOrEqual(20);
const boxOf = async (page: Page, selector: string) => (await page.locator(selector).boundingBox())!;
const picture = (page: Page) => page.locator('[data-picture]');

async function open(page: Page): Promise<void> {
  await openPage(page, '/?nodes=3&managers=1');
  await run(page, 'seq 101 199 > long');
}

test('full-screen programs get rows while they run, and a rewind adds no branch', async ({
  page,
}) => {
  await open(page);
  await type(page, 'node1', 'stty size', /^12 /m);
  const scrolls = (pane: HTMLElement) => pane.offsetHeight - pane.clientHeight;
  expect(await page.locator('.terminal-pane').evaluate(scrolls)).toBe(0);
  for (const [line, text, keys] of [
    ['top', /PID[^]*dockerd/, 'q'],
    ['less long', /^120$/m, 'q'],
    ['vi long', /^120$/m, ':q\n'],
    ['docker run --rm -it alpine top', /PID/, 'q'],
  ] as const) {
    await type(page, 'node1', line, text);
    await expectLarge(page);
    await expect(picture(page)).toBeHidden();
    await page.keyboard.type(keys);
    await expectRows(page, 12);
    await expect(picture(page)).toBeVisible();
  }
  await type(page, 'node1', 'watch cat long', /^112$/m);
  await expectRows(page, 16);
  await expect(picture(page)).toBeVisible();
  await page.keyboard.press('Control+c');

  await type(page, 'node1', 'nano long', /^120$/m);
  const inNano = await rows(page);
  const slider = page.getByRole('slider', { name: 'Rewind' });
  const second = async () => Number(await slider.getAttribute('aria-valuenow'));
  const opened = await second();
  await expect.poll(second).toBeGreaterThan(opened + 3);
  await page.keyboard.press('Control+x');
  await expectRows(page, 12);
  await slider.press('ArrowLeft');
  await expect(page.getByText(/in the past/)).toBeVisible();
  await slider.press('ArrowLeft');
  await expect.poll(() => rows(page)).toBe(inNano);
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expectRows(page, 12);
  await type(page, 'node1', 'stty size', /^12 /m);
  await expect(page.getByRole('button', { name: /branch/i })).toHaveCount(0);
});

test('a replay keeps its recorded sizes in another window', async ({ page }) => {
  await open(page);
  const slider = page.getByRole('slider', { name: 'Rewind' });
  await type(page, 'node1', 'sleep 4; stty size', /^12 /m);
  await slider.press('ArrowLeft');
  await slider.press('ArrowLeft');
  await expect.poll(() => rows(page)).not.toMatch(/^12 /m);
  await page.setViewportSize({ width: 1366, height: 1000 });
  await expectLarge(page);
  await page.getByRole('button', { name: 'Resume time' }).click();
  await shows(page, /^12 /m);
  await expect(page.getByText(/in the past/)).toBeHidden();
  await type(page, 'node1', 'stty size', new RegExp(`^${await rowsOf(page)} `, 'm'));
});

test('progress rows in the scrollback are kept up to date', async ({ page }) => {
  await open(page);
  await type(page, 'node1', 'docker service create --name web --replicas 20 nginx', 'converged');
  await page.keyboard.press('Control+Shift+X');
  await shows(page, /overall progress: 20 out of 20 tasks\n(\d+\/20: running.*\n){20}verify/);
  await expect(picture(page)).toBeHidden();
  await openView(page, 'Raft');
  await expect(picture(page)).toBeVisible();
});

test('a dragged divider is remembered, also after a smaller window', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 1000 });
  await open(page);
  const { x, y } = await boxOf(page, '.app-separator');
  await page.mouse.move(x + 600, y);
  await page.mouse.down();
  await page.mouse.move(x + 600, 400, { steps: 4 });
  await page.mouse.up();
  await expectRows(page, 33);
  await page.setViewportSize({ width: 1366, height: 657 });
  await page.reload();
  await expectRows(page, 16);
  await page.setViewportSize({ width: 1366, height: 1000 });
  await expectRows(page, 33);
});

test('a file opens above the terminal, and gives the room back', async ({ page }) => {
  await open(page);
  await type(page, 'node1', 'echo one > short; edit short');
  await expect(page.locator('.cm-content')).toBeFocused();
  await page.keyboard.insertText('line\n'.repeat(18));
  await expectRows(page, 10);
  await page.keyboard.type('still typing ');
  await expect(page.getByText('still typing one')).toBeInViewport();
  const editor = await boxOf(page, '.editor');
  expect((await boxOf(page, '[data-picture]')).x).toBeGreaterThanOrEqual(editor.width);
  await page.getByRole('button', { name: 'Close without saving' }).click();
  await confirmWith(page, 'Discard changes');
  await expectRows(page, 12);
  await type(page, 'node1', 'edit long');
  await expect(page.locator('.cm-content')).toBeFocused();
  await expect(page.locator('.cm-line', { hasText: '116' })).toBeInViewport();
});

test('a port’s page opens beside the picture, and a read note stays away', async ({ page }) => {
  await open(page);
  await run(page, 'docker service create -q --name web -p 80:80 nginx');
  await picture(page).getByText(':80').first().click();
  await expect(page.locator('.web iframe')).toBeVisible();
  const view = await boxOf(page, '[data-picture]');
  expect((await boxOf(page, '.web')).x).toBeGreaterThanOrEqual(view.x + view.width);
  await type(page, 'node1', 'docker login -u me -p secret; dokcer ps', 'not found');
  await expect(page.locator('.adviser')).toBeVisible();
  await page.getByRole('button', { name: /^Dismiss/ }).click();
  // The time is saved every two seconds. A run that resumes inside the command raises its note again.
  await page.waitForTimeout(3000);
  await page.reload();
  await shows(page, 'dokcer');
  await page.waitForTimeout(2000);
  await expect(page.locator('.adviser')).toHaveCount(0);
  await type(page, 'node1', 'dokcer ps');
  await expect(page.locator('.adviser')).toContainText('docker ps');
  await expect(page.locator('.adviser-next')).toHaveCount(0);
});

test('the picture marks the replica that answers a port’s page, at that port', async ({ page }) => {
  await open(page);
  await run(page, 'docker service create -q --name other -p 80:80 nginx');
  const create =
    "docker service create -q --name who --replicas 3 -p 8080:80 --hostname 'who.{{.Task.Slot}}'";
  await run(page, `${create} traefik/whoami && curl -s localhost:8080 > /dev/null`);
  await picture(page).getByRole('button', { name: ':8080', exact: true }).click();
  const answer = page.frameLocator('.web iframe').locator('pre');
  let task = 'none';
  for (let load = 0; load < 3; load++) {
    await expect(answer).not.toContainText(task);
    task = /who\.\d/.exec(await answer.innerText())![0];
    await expect(async () => {
      const tile = await boxOf(page, `[data-object="task:${task}"]`);
      const mark = await boxOf(page, '.mark-chosen');
      expect(Math.hypot(mark.x - tile.x, mark.y - tile.y)).toBeLessThan(4);
    }).toPass({ timeout: 10_000 });
    await page.getByRole('button', { name: 'Reload' }).click();
  }
  await expect(page.locator('.node-port').first()).toHaveText(':8080');
});

test('a note leaves the next command’s output free, and Heal all keeps its name', async ({
  page,
}) => {
  await open(page);
  await run(page, 'for s in a b c d e; do docker service create -qd --name $s nginx; done');
  await run(page, 'chaos disk-full node3');
  await expect(page.locator('.room-heal span')).toHaveCSS('opacity', '1');
  await run(page, 'chaos mend; docker service update -d --image nginx:1.99 a');
  const note = page.locator('.adviser');
  await expect(note).toContainText('Next (1/2)');
  await type(page, 'node1', 'docker service ps a', 'Rejected');
  await page.mouse.move(0, 0);
  const { y, height } = await boxOf(page, '.adviser');
  expect(y + height).toBeLessThanOrEqual((await boxOf(page, '.xterm-rows')).y);
  await note.hover();
  await expect(note.getByText('Next (1/2)')).toBeInViewport();
});

test('a note leaves its own error free, and a service’s logs are in Search', async ({ page }) => {
  await open(page);
  await run(page, 'docker service create -q --name web nginx');
  await type(page, 'node2', 'docker service ls', 'not a swarm manager');
  await expect(page.locator('.adviser')).toContainText('Tried on a copy');
  const error = (await page.getByText(/^Error response from daemon/).boundingBox())!;
  const note = await boxOf(page, '.adviser');
  expect(note.y >= error.y + error.height || note.y + note.height <= error.y).toBe(true);
  await page.getByRole('button', { name: 'Search' }).click();
  await page.keyboard.type('logs web');
  await page.getByRole('option', { name: /Show the logs: web/ }).click();
  await shows(page, /^web\.1\./m);
});

test('a request is drawn to its own port, and a wall may start on the clients', async ({
  page,
}) => {
  await open(page);
  await run(page, 'docker service create -q --name other -p 80:80 nginx');
  await run(page, 'docker network create n; docker run -qd --name back --network n nginx');
  await run(page, 'echo "server { location / { proxy_pass http://back; } }" > front.conf');
  const mount = '-v ./front.conf:/etc/nginx/conf.d/default.conf';
  await run(page, `docker run -d --name front --network n -p 5000:80 ${mount} nginx; sleep 2`);
  await type(page, 'node1', 'curl -sI localhost:5000', '200 OK');
  await expect(page.locator('.node-port').first()).toHaveText(':5000');
  await expect(page.locator('.mark-chosen')).toHaveCount(1);

  await page.getByRole('button', { name: 'Cut links' }).click();
  const { x, y, width } = await boxOf(page, '.mesh');
  await page.mouse.move(x + width - 20, y + 10);
  await page.mouse.down();
  await page.mouse.move(x + width - 20, y + 260, { steps: 3 });
  await page.mouse.up();
  await expect(page.locator('.room-heal')).toBeVisible();
});

test('a narrow window with a mouse stacks the picture and the terminal', async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 657 });
  await open(page);
  await expectRows(page, 12);
  await expect(picture(page)).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.key-row, .cards-nav')).toHaveCount(0);
  await openView(page, 'Raft');
});

test('a full-screen program gets the room on a phone, on the stage and in an embed', async ({
  page,
}) => {
  for (const [address, width, height] of [
    ['/?lab=01-first-container', 390, 844],
    ['/?nodes=1&stage', 1366, 768],
    ['/?nodes=1&embed=1&view=overview+terminal', 800, 500],
  ] as const) {
    await setScreen(page, { width, height });
    await openPage(page, address);
    if (address.endsWith('stage')) await page.getByText('Show the current cluster').click();
    if (address.includes('lab='))
      await expect(page.getByRole('button', { name: 'Hint' })).toBeVisible();
    await prompt(page);
    await page.locator('.terminal-screen').click({ force: true });
    await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
    const before = await rowsOf(page);
    await enter(page, 'seq 101 199 | less');
    await expectLarge(page);
    await page.keyboard.press('q');
    await expectRows(page, before);
  }
});

test('Back leads from the first page’s swarm to the first page, and Forward returns', async ({
  page,
}) => {
  await openPage(page, '/');
  await page.getByRole('button', { name: 'Just play' }).click();
  await page.getByRole('menuitem', { name: 'On this running swarm' }).click();
  // The clock is paused until the swarm has formed.
  await page.getByRole('button', { name: 'Pause time' }).waitFor();
  await prompt(page);
  await enter(page, 'touch mine');
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Just play' })).toBeVisible();
  await page.goForward();
  await prompt(page);
});
