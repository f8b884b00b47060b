/**
 * Browser tests for which commands the lab guide and presentation mode run on real nodes, and which they
 * don't run without the user's consent.
 */
import { expect, test, type WebSocketRoute } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs';
import { mockBackend } from '../helpers/mock-backend';
import { enter, openPage, prompt } from '../helpers/terminal';
import { chooseFromMenu } from '../helpers/menu';
import { skipPreloading } from '../helpers/preloading';

test.beforeEach(skipPreloading);

const F = '```';
const LAB = `---
title: A stranger's
machines: 1
---
${F}setup node1 .bashrc\necho from-a-file\n${F}
${F}setup\necho from-the-setup\n${F}
## One
${F}check node1 It is so\necho from-a-check\n${F}
## Two
${F}check node1 It is so again\necho from-another-check\n${F}
`;

test('a third-party lab runs nothing on real nodes until it has been shown and approved', async ({
  page,
}) => {
  const heard = await mockBackend(page, 1);
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ body: LAB }),
  );
  await openPage(page, '/?nodes=1&lab=./lab.md');
  const guide = page.getByRole('region', { name: 'Step' });
  await expect(guide.getByRole('alert')).toContainText(
    /on your real nodes.*from-a-file.*from-the-setup/s,
  );
  await expect(guide.getByRole('note')).toContainText(/your real nodes.*from-a-check/s);
  // Presentation mode doesn't offer this lab, because the presenter's remote would then run commands that
  // nobody has reviewed.
  await chooseFromMenu(page, 'Present on the stage');
  await expect(page.getByRole('button', { name: 'Show the current cluster' })).toBeVisible();
  await expect(page.locator('.stage-lab')).toHaveCount(0);
  await page.getByRole('button', { name: 'Show the current cluster' }).click();
  await page.keyboard.press('Escape');
  // Run a command, because terminal output is what makes the guide evaluate its checks.
  await prompt(page);
  await page.locator('.xterm-helper-textarea').focus();
  await enter(page, 'date');
  await expect.poll(() => heard.join()).toContain('date');
  expect(heard.join()).not.toMatch(/from-|writeFile/);

  await page.getByRole('button', { name: 'Allow setup' }).click();
  await expect.poll(() => heard.join()).toMatch(/writeFile.*from-the-setup/);
  await expect(guide.getByText('Setting up the lab')).toBeHidden();
  expect(heard.join()).not.toContain('from-a-check');
  await page.getByRole('button', { name: 'Allow scripts' }).click();
  await page.getByRole('button', { name: 'Next step' }).click();
  expect(heard.join()).toContain('from-a-check');
  // Permission is granted per script, not per lab.
  await expect(guide.getByRole('note')).toContainText('from-another-check');
  expect(heard.join()).not.toContain('from-another-check');
});

test("the stage prepares real nodes and types into them, and can't go back", async ({ page }) => {
  const heard = await mockBackend(page, 1);
  await openPage(page, '/?nodes=1&lab=02-images-in-layers');
  await chooseFromMenu(page, 'Present on the stage');
  const programme = page.getByRole('navigation', { name: 'What to show' });
  await expect(
    programme.getByRole('button', { name: ownLab('02-images-in-layers').title }),
  ).toBeFocused();
  await expect(programme.getByRole('heading')).toHaveText(['Step by step']);
  await page.keyboard.press('PageDown');
  await expect(page.getByText('Press → to start')).toBeVisible();
  expect(heard).toEqual([]);
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageDown');
  await expect
    .poll(() => heard.join())
    .toMatch(/writeFile.*docker (image )?build.*node1\$ docker login/s);
  // The presenter can go back only over presentation steps that haven't started yet.
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageUp');
  await expect(page.getByRole('alert')).toHaveText('Real nodes can’t be rewound.');
  await page.keyboard.press('?');
  await expect(page.getByText('Crash the leader')).toBeVisible();
  await expect(page.getByText(/Pause or resume|Replay this moment/)).toHaveCount(0);
});

test('"Save my files" is offered only while the backend is connected', async ({ page }) => {
  let socket: WebSocketRoute | undefined;
  await mockBackend(page, 1, (next) => (socket ? void next.close() : (socket = next)));
  await openPage(page, '/?nodes=1');
  await prompt(page);
  socket!.send(JSON.stringify({ batch: [{ kind: 'notice', text: 'Ten minutes left.' }] }));
  const save = page.getByRole('link', { name: 'Save my files' });
  await expect(save).toBeVisible();
  await socket!.close();
  await expect(
    page.getByText('The connection to the backend was lost. Reconnecting'),
  ).toBeVisible();
  await expect(save).toBeHidden();
});
