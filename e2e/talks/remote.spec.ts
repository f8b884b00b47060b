/** A browser test of a lab that is presented with a remote control. */
import { expect, type Page } from '@playwright/test';
import { test } from '../helpers/journey.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { openPage, shows } from '../helpers/terminal.ts';

const LAB = `---
title: On the stage
nodes: 1
---
## Start
~~~show
view: Overview
~~~
Not found.
~~~run
nginx
~~~
Start it.
~~~run
docker run -d \\
  --name web nginx
~~~
~~~task
List it.
~~~
Look at **Processes**.
~~~solution
node1$ nginx
node1$ docker run -d --name web nginx
node1$ docker ps
~~~
## End
~~~show
view: Overview
~~~
That's all.
`;

const caption = (page: Page) => page.locator('.stage-caption');

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('a remote steps through a lab on the stage, and back', async ({ page }) => {
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ body: LAB }),
  );
  await openPage(page, './?nodes=1&lab=/lab.md');
  await chooseFromMenu(page, 'Present on the stage');
  await expect(page.getByRole('button', { name: /On the stage/ })).toBeFocused();
  expect(await page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await press(page, 'PageDown');
  await expect(page.getByText('Press → to start')).toBeVisible();
  // However fast the keys are pressed, every command runs in turn.
  await press(page, ...Array<string>(4).fill('PageDown'));
  await expect(caption(page)).toContainText('docker ps');
  await shows(page, /nginx .* Up .* web/);
  // The stage opens the view that the lab's next paragraph mentions.
  await press(page, 'PageDown');
  await expect(page.getByRole('tabpanel', { name: 'Processes' })).toBeVisible();
  // The next step opens its own view.
  await press(page, 'PageDown');
  await expect(page.getByRole('tabpanel', { name: 'Overview' })).toBeVisible();
  await press(page, ...Array<string>(5).fill('PageUp'));
  await expect(caption(page)).toContainText('Not found');
  await shows(page, /nginx: command not found\n\[node1\] ~ #$/);
  // Keys go to the terminal while the user types there, and back to the presentation afterward.
  await press(page, 'Enter');
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  await page.keyboard.type('docker ps -aq | wc -l\n');
  await shows(page, /\n0\n/);
  await press(page, 'F6', 'c', 'c');
  await expect(page.locator('.stage-terminals')).toBeHidden();
  await press(page, 'Escape');
  await expect(page.getByRole('complementary', { name: 'Guide' })).toBeVisible();
  await expect(page).toHaveURL(/\?nodes=1&lab=%2Flab\.md$/);
});
