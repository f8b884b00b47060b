/** Browser test of Break it on a real store: in a lab's step, on a phone, and in free play. */
import { expect, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs';
import { accessible } from '../helpers/accessible';
import { skipPreloading } from '../helpers/preloading';
import { openPage, prompt, type } from '../helpers/terminal';
import { setScreen } from '../helpers/screen';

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

test('Break it finds a lost write, and its diagram opens the run', async ({ page, context }) => {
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
  await expect(page.locator('.break-it')).toContainText('These 3 are enough.');
  await expect(page.locator('.check')).toHaveAttribute('data-state', 'done');
  await accessible(page);

  await test.step('an arrow opens the run while node1 is cut off', async () => {
    const opened = context.waitForEvent('page');
    await panel.locator('[data-tone="wrong"] text', { hasText: 'saved' }).click();
    const run = await opened;
    await expect(run.getByLabel('What happened')).toContainText(/pear|node1/);
    await run.close();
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
