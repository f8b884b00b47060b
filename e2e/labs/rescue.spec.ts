/** Browser tests for the guide's help: "Do it for me", Reset, unwritten files, held input and shared labs. */
import { expect, test, type Page } from '@playwright/test';
import { confirmation, confirmWith } from '../helpers/confirm.ts';
import { accessible } from '../helpers/accessible.ts';
import { chooseFromMenu, chooseHelp, openTool } from '../helpers/menu.ts';
import { mockBackend } from '../helpers/mock-backend.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { enter, openPage, prompt, shows, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const block = (kind: string, text: string) => `\`\`\`${kind}\n${text}\n\`\`\`\n`;
const LAB = `---
title: Notes
nodes: 1
---
${block('setup', 'echo lab >> setups')}
## Write
${block('file note.txt', 'first')}
${block('run', 'mkdir box && mv note.txt box')}
${block('check node1 The note is in the box', 'test -s box/note.txt')}
## Read
${block('setup', 'echo read >> setups')}
${block('question', 'Which file?\n- [ ] box\n- [x] note.txt')}
${block('check', 'node1 printed "1 box/note.txt"')}
${block('solution', 'node1:2& sleep infinity\nnode1$ wc -l box/note.txt\nnode1:2^ ^C')}
## Crash
${block('chaos', 'at 600s crash node1')}
${block('check', 'node1 printed "lab read"')}
${block('solution', 'chaos crash node1\nwait 2\nchaos start node1\nwait 5\nnode1$ xargs < setups')}
`;

async function openLab(page: Page, options = '', ready?: Promise<void>): Promise<void> {
  await page.route(
    ({ pathname }) => pathname === '/notes.md',
    async (route) => {
      await ready;
      await route.fulfill({ body: LAB });
    },
  );
  await openPage(page, `/?nodes=1&lab=./notes.md${options}`);
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });
const passed = (page: Page) => page.locator('.check[data-state="done"]');

test('input waits for the setup, and Run offers to write a missing file', async ({ page }) => {
  const { promise: sent, resolve: sendText } = Promise.withResolvers<void>();
  await openLab(page, '', sent);
  await prompt(page);
  await enter(page, 'cat setups');
  await expect(page.getByText('Your input will be sent afterward')).toBeVisible();
  sendText();
  await shows(page, 'cat setups\nlab\n');

  await button(page, 'Run on node1').click();
  await expect(page.getByText('You haven’t written note.txt yet')).toBeVisible();
  await accessible(page);
  await button(page, 'Write it and run').click();
  await expect(passed(page)).toHaveCount(1);

  // The Reset button works after a reload, and the learner's own version of the file passes the check.
  await page.reload();
  await chooseHelp(page, 'Reset the step');
  await expect(confirmation(page)).toContainText(/My runs.*note\.txt/s);
  await confirmWith(page, 'Reset to here');
  await expect(passed(page)).toHaveCount(0);
  await type(page, 'node1', 'echo mine > note.txt; ls; cat setups', 'note.txt  setups\nlab\n[');
  await button(page, 'Run on node1').click();
  await expect(passed(page)).toHaveCount(1);
  await type(page, 'node1', 'cat box/note.txt', '\nmine\n');
});

test('"Do it for me" undoes mistakes, and a rebuild those of earlier steps', async ({ page }) => {
  await openLab(page);
  await type(page, 'node1', 'touch box; watch date', 'Every');
  await chooseHelp(page, 'Do it for me');
  await expect(passed(page)).toHaveCount(1);
  await type(page, 'node1', 'rm box/note.txt; echo gone', '\ngone\n');
  await page.keyboard.insertText('half a line');
  await button(page, 'Next step').click();

  await button(page, 'Skip this step').click();
  await expect(page.getByRole('alert').filter({ hasText: 'step 2' })).toContainText('still fails');
  await page
    .getByRole('tab', { name: /^node1\b/ })
    .first()
    .click();
  await shows(page, '# wc -l box/note.txt\nwc: box/note.txt: No such file');
  await accessible(page);
  await button(page, 'Rebuild from the lab’s start').click();
  await expect(heading(page, 'Crash')).toBeVisible();

  // Going back a step and forward again must not repeat any command.
  await button(page, 'Back').click();
  await expect(passed(page)).toHaveCount(1);
  await button(page, 'Next step').click();
  await button(page, 'Skip this step').click();
  await expect(page.getByRole('heading', { name: 'Lab finished' })).toBeVisible();
  await shows(page, '\nlab read\n');
});

test('a link and a file carry an external lab, its step and its answers', async ({
  page,
  browser,
}) => {
  await openLab(page, '&step=read');
  await expect(heading(page, 'Read')).toBeVisible();
  await page.getByRole('radio', { name: 'note.txt' }).check();
  await button(page, 'Check answer').click();
  await type(page, 'node1', 'wc -l box/note.txt', '1 box/note.txt');
  await expect(passed(page)).toHaveCount(1);
  await openTool(page, 'Share');
  const link = page.getByLabel('Link to this run');
  await expect(link).toHaveValue(/#run=/);

  // This browser can't fetch the lab.
  const other = await browser.newPage();
  const expectLab = async () => {
    await expect(heading(other, 'Read')).toBeVisible();
    await expect(passed(other)).toHaveCount(1);
    await expect(other.getByRole('radio', { name: 'note.txt' })).toBeChecked();
    await type(other, 'node1', 'xargs < setups', '\nlab read\n');
  };
  await openPage(other, await link.inputValue());
  await expectLab();
  await chooseFromMenu(other, 'My runs');
  const runs = other.getByRole('dialog', { name: 'My runs' });
  const download = other.waitForEvent('download');
  await runs.getByRole('button', { name: /^Export/ }).click();
  await runs.locator('input[type="file"]').setInputFiles(await (await download).path());
  await expect(runs.getByRole('listitem')).toHaveCount(2);
  const loaded = other.waitForEvent('load');
  await runs.locator('.runs-name:enabled').click();
  await loaded;
  await expectLab();
  await other.close();
});

test('free play opens in no lab, and an unknown step is reported', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await expect(page.locator('.bar-lab')).toHaveText('');
  await type(page, 'node1', 'docker swarm init', 'join-token manager');
  await openTool(page, 'Share');
  const link = page.getByLabel('Link to this run');
  await expect(link).toHaveValue(/#run=/);
  const { hash } = new URL(await link.inputValue());
  await page.goto(`/?lab=24-dead-leader${hash}`);
  await type(page, 'node1', 'docker node ls -q | wc -l', '\n1\n');
  await expect(page.locator('.guide')).toHaveCount(0);

  await openLab(page, '&step=4');
  await expect(page.getByText('This lab has no step “4”')).toBeVisible();
  await expect(heading(page, 'Write')).toBeVisible();
});

test("an external lab's solution reaches real nodes only after approval", async ({ page }) => {
  const heard = await mockBackend(page, 1);
  await openLab(page);
  await button(page, 'Skip setup').click();
  await button(page, 'More help').click();
  await expect(page.getByRole('menuitem')).toHaveText(['Do it for me']);
  await page.keyboard.press('Escape');
  await button(page, 'Skip this step').click();
  await expect(page.getByText(/write \/root\/note.txt\s+first\s+node1: mkdir box/)).toBeVisible();
  await button(page, 'Stop').click();
  await chooseHelp(page, 'Do it for me');
  expect(heard).toEqual([]);
  await button(page, 'Allow solution').click();
  await expect.poll(() => heard.join()).toMatch(/^writeFile,node1\$ mkdir box/);
});
