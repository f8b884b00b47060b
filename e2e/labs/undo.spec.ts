/** Browser tests for slips in a guided lab: the step stays, and Undo leads back. */
import { expect, test, type Page } from '@playwright/test';
import { button } from '../helpers/class-steps.ts';
import { chooseFromMenu, chooseHelp } from '../helpers/menu.ts';
import { front, openPage, prompt, rows, type } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

async function openStep(page: Page, lab: string, title: string) {
  await openPage(page, `/?lab=${lab}&step=${encodeURIComponent(title)}`);
  await expect(page.getByRole('heading', { name: title })).toBeVisible({ timeout: 60_000 });
  await expect(page.locator('.step-status')).toBeHidden();
  await prompt(page);
}

async function undo(page: Page): Promise<void> {
  await button(page, 'Undo that command').click();
  await expect(page.locator('.adviser')).toBeHidden();
  await expect(page.locator('.xterm-helper-textarea:focus')).toHaveCount(1);
}

test('Undo takes back a forced removal and keeps the prediction, also after a reload', async ({
  page,
}) => {
  await openStep(page, '01-first-container', 'Try to remove a container');
  const choice = page.getByRole('radio', { name: 'It fails with an error' });
  await choice.check();
  await button(page, 'Confirm prediction').click();
  for (const reloads of [false, true]) {
    await type(page, 'node1', 'docker rm -f web', '\nweb\n');
    await expect(page.locator('.adviser')).toContainText('docker rm -f web forced Docker');
    await expect(choice).toBeVisible();
    if (reloads) await page.reload();
    await undo(page);
    await expect(choice).toBeChecked();
    expect(await rows(page)).not.toContain('rm -f');
  }
  await type(page, 'node1', 'docker rm web', 'container is running');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'right');
});

test('a setting that keeps a goal unmet can be undone', async ({ page }) => {
  await openStep(page, '04-volumes', 'Mount a volume');
  await type(page, 'node1', 'docker rm -f web', '\nweb\n');
  await type(page, 'node1', 'docker run -d --name web -p 80:80 -v pages:/usr/share nginx:1.28');
  const difference = page.locator('.guide-difference');
  await expect(difference).toContainText('-v pages:/usr/share');
  await undo(page);
  await expect(difference).toBeHidden();
  await expect(page.getByText('creates the volume if necessary')).toBeVisible();
});

test('running the command confirms the selected prediction', async ({ page }) => {
  await openStep(page, '01-first-container', 'Bring it back');
  await page.getByRole('radio', { name: 'The welcome page' }).check();
  await type(page, 'node1', 'docker start site', '\nsite\n');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'wrong');
});

test('a second swarm isn’t green, and Undo keeps the work before it', async ({ page }) => {
  await openStep(page, '01-swarm', 'Add two workers');
  await chooseFromMenu(page, 'Show all views and controls');
  await button(page, 'Run on node2').click();
  await expect(page.locator('[data-tone="good"]').first()).toBeVisible();
  await type(page, 'node3', 'docker swarm init', 'To add a manager');
  await expect(page.locator('.adviser')).toContainText('created a second swarm on node3');
  await expect(page.locator('[data-tone="good"]')).toHaveCount(0);
  await undo(page);
  await button(page, 'Run on node3').click();
  await expect(button(page, 'Next step')).toBeVisible();
  await front(page, 'node2');
  await expect.poll(() => rows(page)).toContain('joined a swarm');
});

test('a prediction and its step follow the node that the learner crashes', async ({ page }) => {
  await openStep(page, 'capacity', 'Lose a node');
  await page.getByRole('radio', { name: 'They fall behind' }).check();
  await type(page, 'node1', 'chaos crash node2');
  const question = page.locator('.question');
  await expect(question).toContainText('node2 loses power');
  await expect(question).toHaveAttribute('data-verdict', 'right', { timeout: 120_000 });
  await page.reload();
  await expect(question).toContainText('node2 loses power');
  await prompt(page);
  await chooseHelp(page, 'Undo the last change');
  await expect(question).toContainText('node3 loses power');
  await expect(page.getByRole('radio', { name: 'They fall behind' })).toBeChecked();
});

test('a click on a terminal’s tab takes the focus from the guide’s menu', async ({ page }) => {
  await openStep(page, '01-swarm', 'Add two workers');
  await chooseFromMenu(page, 'Show all views and controls');
  for (const node of ['node3', 'node1', 'node3']) {
    await button(page, 'More help').click();
    await page.keyboard.press('Escape');
    await expect(button(page, 'More help')).toBeFocused();
    await front(page, node);
    await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  }
});
