/** Browser tests for onboarding and for hints about mistakes. */
import { expect, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { drop } from '../helpers/folder-drop.ts';
import { enter, openPage, prompt, shows } from '../helpers/terminal.ts';
import { chooseFromMenu, chooseStep } from '../helpers/menu.ts';
import { setScreen } from '../helpers/screen.ts';

const FIRST_LAB = ownLab('01-first-container');

test('a lab that was skipped to its end stays open', async ({ page }) => {
  await page.goto('/?lab=91-swarm-review');
  for (const { title } of ownLab('91-swarm-review').steps) {
    await expect(page.locator('.guide-body h1')).toHaveText(title);
    await page.getByRole('button', { name: 'Skip this step' }).click();
  }
  await expect(page.getByText('the lab isn’t marked as done')).toBeVisible();
  await chooseFromMenu(page, 'All labs');
  await expect(page.locator('.lab-card:has(h3 [href$="91-swarm-review"])')).toHaveAttribute(
    'data-status',
    'open',
  );
});

test('the guide shows the actual tokens, and a mistake gets a helpful hint', async ({ page }) => {
  await openPage(page, '/?nodes=2&lab=01-swarm');
  await prompt(page);
  await enter(page, 'swarm init');
  const remark = page.getByRole('note', { name: 'Tip' });
  await page.getByRole('button', { name: 'Show a fix' }).click();
  await remark.getByRole('button', { name: 'Run on node1' }).click();
  await expect(page.locator('.machine[data-rank="leader"]')).toContainText('node1');
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect(page.locator('.token').first()).toHaveText(
    /^SWMTKN-1-[a-z0-9]{50}-[a-z0-9]{25}\s*$/,
  );
  await page.locator('.guide dfn').first().focus();
  await accessible(page);
});

test('a learner who is new to terminals can get through', async ({ page }) => {
  await openPage(page, '/?lab=01-first-container');
  await prompt(page);
  await page.locator('.guide-body h1').click();
  const remark = page.getByRole('note', { name: 'Tip' });
  const run = page.locator('.guide-body').getByRole('button', { name: 'Run on node1' });
  // Types without clicking the terminal first.
  await page.keyboard.type('echo "open\n');
  await expect(remark).toContainText('A quote or parenthesis is still open');
  await run.click();
  await page.getByRole('button', { name: 'Next step' }).click();
  await chooseStep(page, 6);
  await expect(page.locator('.guide-body h1')).toHaveText(FIRST_LAB.steps[5]!.title);
  await expect(run).toBeEnabled();
  await page.locator('.guide-body h1').click();
  await prompt(page);
  await page.keyboard.type('docker ru');
  await shows(page, /docker ru$/);
  await run.click();
  await expect(page.locator('[data-age="1"]')).toContainText('docker ps');
  await run.last().click();
  await shows(page, 'nginx: command not found');
  await prompt(page);
  await enter(page, 'docker exec -it web sh');
  await shows(page, /\n#$/);
  await enter(page, 'docker ps');
  await remark.getByRole('button', { name: 'Run on node1' }).click();
  await prompt(page);
  await expect(remark).toHaveCount(0);
  await chooseStep(page, 7);
  const marks = page.locator('.guide-progress i');
  await expect(marks.nth(0)).toHaveAttribute('data-state', 'done');
  await expect(marks.nth(2)).toHaveAttribute('data-state', 'skipped');
  await setScreen(page, { width: 390, height: 844 });
  await page.getByRole('button', { name: 'Guide', exact: true }).click();
  await expect(page.locator('.question legend')).toBeInViewport();
  await expect(page.locator('[data-object="container:site"]')).toBeInViewport();
  await expect(page.locator('.xterm-rows > div').nth(2)).toBeInViewport();
});

test('a lab that is dropped on a first visit opens', async ({ page }) => {
  await page.goto('/');
  await expect(page.getByRole('button', { name: 'Just play' })).toBeVisible();
  await drop(page, 'mine', { 'mine.md': '---\nnodes: 1\n---\n## My step\nText.\n' }, 'mine.md');
  await expect(page.locator('.guide-body h1')).toHaveText('My step');
});
