/** Journeys through rewinding, sharing and restoring runs, and through the storage of an earlier release. */
import { expect } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { button } from '../helpers/class-steps.ts';
import { openLink, openStorage } from '../helpers/golden.ts';
import { start, test } from '../helpers/journey.ts';
import { say } from '../helpers/language-steps.ts';
import { chooseFromMenu, chooseOnTimeline, openTool } from '../helpers/menu.ts';
import { openPage, prompt, shows, type } from '../helpers/terminal.ts';

const RELEASE = '7b020bd7';

test('seeks back, branches, returns and shares the run', async ({ page, context }) => {
  await start(page, '/?nodes=1');
  await type(page, 'node1', 'docker swarm init', /join-token manager/);
  await type(page, 'node1', 'docker service create -d --name web nginx', /\n\w{25}\n/);
  await expect(page.locator('.machine')).toContainText('web.1');

  const track = page.getByRole('slider', { name: 'Rewind' });
  const { width } = (await track.boundingBox())!;
  await chooseOnTimeline(page, 'Rewind to before your last command');
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible();
  expect((await track.boundingBox())!.width).toBeCloseTo(width, 0);
  await expect(page.locator('.machine').first()).not.toContainText('web.1');
  await page.getByRole('button', { name: 'Show the whole run' }).click();
  await expect(page.getByRole('list', { name: 'Your commands' })).toContainText('service create');
  await accessible(page);
  await page.getByRole('button', { name: 'Show the latest story' }).click();
  await shows(page, /# docker service create -d --name web nginx$/);
  await page.keyboard.press('Control+c');
  await prompt(page);
  await type(page, 'node1', 'docker service create -d --name other redis', /\n\w{25}\n/);
  await expect(page.locator('.machine').first()).toContainText('other.1');

  await page.getByRole('button', { name: 'Branches' }).click();
  await page.getByRole('menuitem', { name: 'docker service create -d --name web' }).click();
  await expect(page.locator('.machine').first()).toContainText('web.1');
  await expect(page.locator('.machine').first()).not.toContainText('other.1');

  await openTool(page, 'Share');
  const link = page.getByRole('dialog', { name: 'Share this run' }).getByLabel('Link to this run');
  await expect(link).toHaveValue(/#run=/);
  const other = await context.newPage();
  await openPage(other, await link.inputValue());
  await expect(other.locator('.machine').first()).toContainText('web.1');
  await shows(other, 'docker service create -d --name web nginx');
  await other.close();

  await test.step('a reload restores the run', async () => {
    await page.waitForFunction('history.state?.drydock?.id');
    await page.reload();
    await expect(page.getByText('Restored your run')).toBeVisible();
    await expect(page.locator('.machine')).toContainText('web.1');
    await chooseFromMenu(page, 'My runs');
    await expect(page.getByRole('dialog', { name: 'My runs' })).toContainText('docker swarm init');
  });
});

test('browser storage resumes in Spanish, and keeps work without localStorage', async ({
  page,
}) => {
  await openStorage(page, RELEASE);
  await expect(page.getByRole('radio', { name: /horario/ })).toBeChecked();
  await shows(page, 'Downloaded newer image for nginx:1.29');
  await expect(page.locator('.question')).not.toHaveAttribute('data-verdict', /right|wrong/);
  await expect(button(page, say('es', 'Earlier simulator version'))).toBeVisible();
  for (const [link, steps] of [
    ['assignment', 3],
    ['exam/student', 4],
  ]) {
    await page.goto('/notices.txt');
    await page.evaluate(() => localStorage.clear());
    await openLink(page, RELEASE, `class/${link}.link.txt`);
    await expect(page.getByRole('dialog')).toContainText(
      new RegExp(`Student One.*${steps} of ${steps} steps`),
    );
  }
});
