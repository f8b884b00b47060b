/** Journeys through the first prompt and the workspace. This file sorts first, so that a broken page fails early. */
import { expect, type Page } from '@playwright/test';
import { confirmWith } from '../helpers/confirm.ts';
import { BUDGETS } from '../../tools/sizes.ts';
import { serveSlowly } from '../../tools/slow-site.ts';
import { accessible } from '../helpers/accessible.ts';
import { button } from '../helpers/class-steps.ts';
import { start, test } from '../helpers/journey.ts';
import { chooseFromMenu, chooseTool } from '../helpers/menu.ts';
import { enter, front, prompt, rows, shows, speed, type } from '../helpers/terminal.ts';
import { openStory } from '../helpers/story.ts';
import { openView } from '../helpers/views.ts';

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

test('the first commands need no deferred code, and a failed download is reported', async ({
  page,
}) => {
  const site = await serveSlowly('dist', Infinity);
  site.withheld = /deferred-code/;
  // Drop the callbacks that load the guide and other views, so that a slow computer counts the same bytes.
  await page.addInitScript(() => {
    const set = setTimeout;
    Object.assign(window, {
      requestIdleCallback: () => 0,
      setTimeout: (run: () => void, ms = 0) => (ms < 120 ? set(run, ms) : 0),
    });
  });
  try {
    await start(page, `${site.address}?nodes=3&host=worker`);
    await front(page, 'node1');
    await enter(page, 'docker version && docker info && docker images && docker ps');
    await shows(page, 'CONTAINER ID');
    expect(site.sent).toBeLessThan(BUDGETS.firstPrompt);
    await prompt(page);
    await enter(page, 'docker swarm init');
    await expect(page.getByText('part of the simulator failed to load')).toBeVisible();
  } finally {
    site.close();
  }
});

test('nodes are operated by mouse and by keyboard', async ({ page, context }) => {
  await start(page);

  await test.step('the page works without a mouse', async () => {
    // The terminal has the focus from the start.
    await enter(page, 'hostname');
    await shows(page, /\nnode1\n/);
    await page.keyboard.press('F6');
    await expect(page.locator('.xterm-helper-textarea')).not.toBeFocused();
    await page.keyboard.press('Control+Shift+K');
    await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused();
    await page.keyboard.type('power off: node3');
    await page.keyboard.press('Enter');
    await expect(page.locator('.machine[data-power="off"]')).toContainText('node3');
    await expect(page.locator('.story-sentence')).toContainText('node3');
    await expect(await openStory(page)).toContainText('chaos crash node3');
    await page.getByRole('button', { name: 'Story' }).click();
    await type(page, 'node1', 'chaos start node3');
    await expect(page.locator('.machine[data-power="off"]')).toHaveCount(0);
    await page.keyboard.press('Control+Shift+K');
    await page.keyboard.type('switch to');
    await page.keyboard.press('Enter');
    await expect(page.locator('html')).toHaveAttribute('data-theme', /dark|light/);
  });

  await test.step('escape sequences in the output trigger no requests', async () => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate(() => navigator.clipboard.writeText('mine'));
    const sequences = [
      '52;c;aGVsbG8=',
      '52;c;?',
      '7717;chaos;crash node2',
      '7717;edit;/root/.bashrc',
    ];
    for (const [i, sequence] of sequences.entries())
      await type(
        page,
        'node1',
        `printf '\\033]${sequence}\\007'; echo said $((${i} + 1))`,
        `said ${i + 1}`,
      );
    // If the terminal had replied to an escape sequence, the reply would show up after the prompt.
    expect(await rows(page)).toMatch(/said 4\n\[node1\] ~ [#$]$/);
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('mine');
    await expect(page.locator('.machine[data-power="off"]')).toHaveCount(0);
    await expect(page.locator('.editor-file')).toHaveCount(0);
  });

  await test.step('a terminal keeps its text when its tab is shown again', async () => {
    const before = await rows(page);
    // A running shell would draw a damaged prompt again.
    await page.getByRole('button', { name: /^Pause/ }).click();
    await front(page, 'node2');
    await front(page, 'node1');
    await expect.poll(() => rows(page)).toBe(before);
    await page.getByRole('button', { name: /^Resume/ }).click();
  });

  await test.step('links can be cut by drawing a line, then healed; a node can be added and removed', async () => {
    await expect(page.locator('.machine')).toHaveCount(3);
    await page.getByRole('button', { name: 'Cut links' }).click();
    const first = (await page.locator('.machine').nth(0).boundingBox())!;
    const second = (await page.locator('.machine').nth(1).boundingBox())!;
    const x = (first.x + first.width + second.x) / 2;
    await page.mouse.move(x, first.y);
    await page.mouse.down();
    await page.mouse.move(x, first.y + first.height, { steps: 4 });
    await page.mouse.up();
    await expect(page.locator('.story')).toContainText('chaos partition node1 / node2,node3');
    await expect(page.locator('.swarm-wall')).toHaveCount(1);
    await expect(page.locator('.island b')).toHaveText(['1 node', '2 nodes']);
    await page.getByRole('button', { name: 'Heal all' }).click();
    await expect(page.locator('.swarm-wall, .swarm-bottom .fault-mark')).toHaveCount(0);
    await page.getByRole('button', { name: 'Cut links' }).click();
    await page.mouse.move(first.x + 40, first.y + 40);
    await page.mouse.down();
    await page.mouse.move(second.x + 40, second.y + 40, { steps: 4 });
    await page.mouse.up();
    await expect(page.locator('.swarm-bottom .fault-mark')).toHaveText('node1 – node2: cut');

    await page.getByRole('button', { name: 'Add node', exact: true }).click();
    await expect(page.locator('.machine')).toHaveCount(4);
    await page.locator('.react-flow__node').nth(3).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Delete node' }).click();
    await expect(page.locator('.machine')).toHaveCount(3);
  });

  await test.step('topology: every failure can be caused and undone with the mouse', async () => {
    await page.locator('.react-flow__node').nth(1).click({ button: 'right' });
    await page.getByRole('menuitem', { name: /Fill the disk/ }).click();
    await expect(page.locator('.machine').nth(1)).toContainText('disk full');
    await (await openStory(page)).getByRole('link', { name: 'chaos disk-full node2' }).click();
    await expect(page.locator('.inspector h2')).toHaveText('chaos disk-full node2');
    await page.locator('.react-flow__pane').click({ button: 'right', position: { x: 20, y: 10 } });
    await page.getByRole('menuitem', { name: /Undo the last fault/ }).click();
    await expect(page.locator('.machine').nth(1)).not.toContainText('disk full');
  });
});

test('a host has a terminal, an editor and a web tab', async ({ page }) => {
  await start(page, '/?nodes=1');

  await test.step('a file can be edited above the terminal', async () => {
    await type(page, 'node1', 'edit app.py');
    await expect(page.locator('.cm-content')).toBeFocused();
    await page.keyboard.type('print("hello World!")');
    await page.keyboard.press('Control+s');
    await expect(page.getByText('Saved /root/app.py on node1.')).toBeVisible();
    await accessible(page);
    await page.locator('.terminal-screen').first().click();
    await enter(page, 'cat app.py; echo');
    await shows(page, 'print("hello World!")');
  });

  await test.step('the editor marks a mistake in a Compose file', async () => {
    await enter(page, 'edit compose.yaml');
    await expect(page.getByLabel('Text of /root/compose.yaml')).toBeFocused();
    await page.keyboard.insertText('services:\n  web:\n    images: nginx\n');
    await expect(page.locator('.cm-lintRange-error')).toHaveText('images: nginx');
    await expect(page.locator('.editor-mistake')).toContainText('The key is image.');
    await page.getByRole('button', { name: 'Close without saving' }).click();
    await confirmWith(page, 'Discard changes');
    await page.locator('.terminal-screen').first().click();
  });

  await test.step('the terminal is searched', async () => {
    await chooseTool(page, 'Find');
    await page.getByLabel('Text to find in the terminal').fill('goodbye');
    await page.keyboard.press('Enter');
    await expect(page.locator('.find')).toContainText('No matches');
    await page.getByLabel('Text to find in the terminal').fill('hello');
    await page.keyboard.press('Enter');
    await expect(page.locator('.find')).not.toContainText('No matches');
    await page.keyboard.press('Escape');
  });

  await test.step('an npm package is downloaded from the site', async () => {
    await speed(page, '10×');
    await type(
      page,
      'node1',
      'docker run --rm -w /app node:20-alpine npm install cors 2>&1 | grep added',
      'added 3 packages',
    );
  });

  await test.step('a published port opens in the web tab', async () => {
    const wait = 'until curl -s localhost:8080 | grep title; do sleep 1; done';
    await type(
      page,
      'node1',
      `docker run -d --device-write-iops /dev/sda:9 -p 8080:80 nginx; ${wait}`,
      'Welcome to nginx!',
    );
    await expect(page.getByRole('note', { name: 'Simulation notice' })).toContainText(
      '--device-write-iops',
    );
    await button(page, ':8080').click();
    await expect(page.frameLocator('.web iframe').getByRole('heading')).toHaveText(
      'Welcome to nginx!',
    );
    await page.getByRole('textbox', { name: 'Address' }).fill('node1:81');
    await page.keyboard.press('Enter');
    await expect(page.locator('.web-error')).toContainText('ERR_CONNECTION_REFUSED');
    await page.locator('.web-console').getByRole('button', { name: 'Why?' }).click();
    await expect(page.locator('.why-chain')).toContainText("browser couldn't connect to node1:81");
  });
});

test('the story and the layers show what happened on a host', async ({ page }) => {
  await start(page, '/?nodes=1&seed=1');

  await test.step('a beat of the story shows its moment, and the run goes on unbranched', async () => {
    await enter(page, 'docker run --name job alpine sh -c "sleep 1; exit 3"');
    const story = page.getByRole('region', { name: 'What happened' });
    const job = page.locator('[data-object="container:job"]');
    await expect(story.locator('.story-sentence')).toContainText('job exits with code 3');
    await prompt(page);
    await expect(await openStory(page)).toContainText('Why?');
    const told = await story.locator('ol').textContent();
    const beat = story
      .locator('.story-marks')
      .getByRole('button', { name: 'Container job starts' });
    await beat.click();
    await expect(job).toContainText('running');
    await expect(job).toHaveAttribute('data-in-focus');
    await expect(page.locator('[data-object^="image:"]').first()).toHaveAttribute(
      'data-out-of-focus',
    );
    await page.getByRole('button', { name: 'Back to now' }).click();
    await expect(story.getByRole('link', { name: 'docker run' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Why, step by step' })).toBeVisible();
    await beat.press('Home');
    await page.keyboard.press('Enter');
    await expect(job).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: 'Pause time' })).toBeVisible();
    await expect(job).toContainText('exited');
    await expect(story.locator('ol')).toHaveText(told!);
    await expect(page.locator('[data-out-of-focus]')).toHaveCount(0);
    await expect(page.getByRole('button', { name: /branch/i })).toHaveCount(0);
  });

  await test.step('a dropped archive is loaded, and a bad one is rejected', async () => {
    await drop(page, 'noise.tar', btoa('x'.repeat(2000)));
    await expect(page.getByRole('alert')).toContainText('was rejected, and nothing was changed');
    await drop(page, 'dropped.tar.gz', ARCHIVE);
    await expect(page.getByText('node1: Loaded image: dropped:1')).toBeVisible();
    await expect(page.locator('.layers-row')).toContainText('COPY greeting /etc/greeting');
    await page.locator('.layers-file', { hasText: 'greeting' }).click();
    await page.getByRole('button', { name: 'Open file' }).click();
    await expect(page.locator('.file-pane pre')).toContainText('hello from outside');
  });
});

test('a lazy chunk that fails to load shows an error in its place, and loads once it can', async ({
  page,
}) => {
  const code = /\/(RaftView|Help)-.*\.js$/;
  await page.route(code, (route) => route.abort());
  await start(page, '/?nodes=1');
  await type(page, 'node1', 'echo kept', /\nkept\n/);
  await openView(page, 'Raft');
  const view = page.getByRole('tabpanel', { name: 'Raft' }).locator('.boundary');
  await expect(view).toContainText('The Raft view could not be loaded');
  await chooseFromMenu(page, 'Help');
  const help = page.locator('.boundary.bar-panel');
  await expect(help).toContainText('The help could not be loaded');
  await help.getByRole('button', { name: 'Try again' }).click();
  await expect(help).toBeVisible();
  await type(page, 'node1', 'echo goes on', /\ngoes on\n/);
  await page.unroute(code);
  await help.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('heading', { name: 'Inject faults' })).toBeVisible();
  await view.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('.boundary')).toHaveCount(0);
  await expect(page.getByRole('tabpanel', { name: 'Raft' })).not.toBeEmpty();
});

test('a first visit shows a swarm that survives losing its leader, then turns into the regular page', async ({
  page,
}) => {
  // The picture is complete before the simulator has loaded, and stays as it is when that takes over.
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/assets/cluster-*.js', (route) => released.then(() => route.continue()));
  await page.goto('/', { waitUntil: 'commit' });
  const tiles = page.locator('.opening-picture [data-object^="task:"]');
  await expect(tiles).toHaveCount(6);
  await expect(page.getByRole('status')).toContainText('The simulation is starting');
  const drawn = await tiles.elementHandles();
  release();
  await expect(page.locator('.opening-picture')).toHaveAttribute('data-live', 'true');
  for (const tile of drawn) expect(await tile.evaluate((each) => each.isConnected)).toBe(true);
  // The intro's animated dots are drawn only when the user doesn't prefer reduced motion.
  await expect(page.getByRole('status')).toContainText('Each small box');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await expect(page.getByRole('status')).toContainText('Dots are requests');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(page.locator('.machine[data-power="off"]')).toHaveCount(1);
  await expect(page.getByRole('status')).toContainText('was elected');
  await expect(page.locator('.opening-count')).toContainText(/ [1-9]\d* failed/);
  await accessible(page);
  await page.getByRole('button', { name: 'Just play' }).click();
  await page.getByRole('menuitem', { name: 'running swarm' }).click();
  await expect(page.getByRole('tablist', { name: 'Views' })).toBeVisible();
  await expect(page.locator('.machine[data-power="off"]')).toHaveCount(1);
  await page.waitForFunction(() => localStorage.getItem('drydock.last-run'));
  await page.goto('about:blank');
  await page.goto('/');
  await expect(page.getByRole('button', { name: 'Share', exact: true })).toBeVisible();
});
