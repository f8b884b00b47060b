/** Browser test of Break it on a real store: in a lab's step, on a phone, and in free play. */
import { expect, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { arriveAt, expectFewControls } from '../helpers/calm.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';
import { setScreen } from '../helpers/screen.ts';

test.beforeEach(skipPreloading);

/** The built-in lab's store after its first fix, which leaves two primaries. */
const STORE = ownLab('replicate-it-yourself')
  .setup.flatMap((act) =>
    act.kind === 'file' && act.file.path.endsWith('.py') ? act.file.text : [],
  )
  .join('')
  .replace(/threading\.Timer\(0\.2.*/, 'copy_to_all(key, entry)');

const LAB = `---
title: Replicate it
format: 2
nodes: 3
managers: 1
view: overview
---
~~~setup node1 /root/store.py
${STORE}
~~~

~~~setup node1
docker config create store /root/store.py
docker service create --name store --mode global --publish mode=host,published=8000,target=8000 --env 'NODE={{.Node.Hostname}}' --host node1:192.168.0.11 --host node2:192.168.0.12 --host node3:192.168.0.13 --config source=store,target=/store.py --mount source=store,target=/data python:3.12-slim python /store.py
~~~

## Let Drydock break it

Your store promises that a saved value is never lost. Drydock tries crashes and network cuts to find out.

~~~check
the store on port 8000 can lose an acknowledged write
~~~

~~~trial Two primaries
0s isolate node1 for 6s
0s write plum to node1
1s read from node3
2s write pear to node2
~~~
`;

test('Break it finds a lost write, and its diagram shows a moment', async ({ page }) => {
  const click = (name: string | RegExp) => page.getByRole('button', { name }).click();
  await setScreen(page, { width: 1366, height: 657 });
  await page.route('/files/store.md', (route) => route.fulfill({ body: LAB }));
  await openPage(page, '/?lab=/files/store.md');
  await prompt(page);
  await expect(page.getByText('Setting up the lab…')).toHaveCount(0);
  await type(page, 'node1', 'docker service ls', '3/3');
  await expect(page.locator('.check')).toHaveAttribute('data-state', 'open');
  await click('Break it');
  const panel = page.getByRole('region', { name: 'Break it' });
  await expect(panel.getByRole('heading')).toHaveText(
    'node2 said that “pear” was saved. Later, every replica returned “plum”.',
  );
  await expect(page.locator('.break-it')).toContainText(
    'It takes only 2 writes and 1 network cut.',
  );
  await expect(page.locator('.check')).toHaveAttribute('data-state', 'done');
  await accessible(page);

  await test.step('an arrow shows the replicas while node1 is cut off', async () => {
    await panel.locator('[data-tone="wrong"] text', { hasText: 'saved' }).click();
    await expect(panel.locator('.messages-moment p')).toHaveText([
      '1 plumcut off',
      '1 pear',
      '1 pear',
    ]);
  });

  await test.step('on a phone, time runs down', async () => {
    await setScreen(page, { width: 390, height: 844 });
    await click(/^Cluster$/);
    await expect(panel.locator('.messages')).toHaveAttribute('data-vertical', 'true');
    await setScreen(page, { width: 1440, height: 900 });
  });

  await test.step('Search offers it without stored trials', async () => {
    await page.keyboard.press('Control+Shift+K');
    await page.getByRole('combobox', { name: 'Search' }).fill('break it outdated');
    await page.getByRole('option', { name: /outdated read on port 8000/ }).click();
    await panel.getByRole('button', { name: 'Stop' }).click();
    await expect(panel).toContainText('Search stopped');
    await panel.getByRole('button', { name: 'Try again' }).click();
    await expect(panel.getByRole('heading')).toContainText('Later,', { timeout: 120_000 });
  });
});

test('one button saves, deploys and breaks, and a syntax error is shown at its line', async ({
  page,
}) => {
  test.slow();
  const card = page.locator('.break-it');
  const tryLine = async (line: string, verdict: string) => {
    await page.locator('.cm-line.editor-block').nth(6).click();
    await page.keyboard.press('End');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.insertText(line);
    await page.getByRole('button', { name: 'Deploy and break it' }).click();
    await expect(card).toHaveAttribute('data-busy', 'true');
    await expect(card).toContainText(verdict, { timeout: 90_000 });
  };
  await setScreen(page, { width: 1366, height: 657 });
  await openPage(page, '/?lab=replicate-it-yourself');
  for (const title of ['Start the store', 'Break it']) {
    await arriveAt(page, title);
    await page.locator('.guide-next').click();
  }
  await arriveAt(page, 'Save before you answer');
  await expect(page.locator('.editor')).toContainText('Running on 3 nodes');
  await expect(page.locator('[data-rank="leader"]')).toHaveCount(0);
  await expectFewControls(page, 'coding');

  await tryLine('copy_to_all(key, entry', 'store.py fails on line 12');
  await expect(page.locator('.cm-lintRange-error')).toHaveText('copy_to_all(key, entry');
  await tryLine('threading.Timer(0, copy_to_all, [key, entry]).start()', 'Trial 3 lost a write');
  await expect(page.locator('.check')).toHaveAttribute('data-state', 'open');
  await expect(page.locator('.adviser')).toBeHidden();
  await tryLine('copy_to_all(key, entry)', 'Your fix works, but this failure is new');
  await expect(page.locator('.check')).toHaveAttribute('data-state', 'done');
});
