/** Browser tests for the `chaos` commands that are typed while the cluster is paused. */
import { expect, test } from '@playwright/test';
import { enter, front, openPage, prompt, rows, shows } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test('a typed command reaches a message before it arrives', async ({ page }) => {
  await openPage(page, './?nodes=3&managers=3');
  await prompt(page);
  await openView(page, 'Raft');
  await page.getByRole('button', { name: 'Next message' }).click();
  const resume = page.getByRole('button', { name: /^Resume/ });
  await expect(resume).toBeVisible();
  const story = page.getByRole('region', { name: 'What happened' });

  await front(page, 'node1');
  await page.keyboard.type('chaos heartbeat node2');
  await page.keyboard.press('Backspace');
  await enter(page, '1');
  await shows(page, /# chaos heartbeat node1\s+node1 sends heartbeats now/);
  await expect(story).toContainText('The heartbeat timer of node1 fires');

  const heartbeat = page.getByRole('button', { name: /node1 to node2: I’m still/ }).last();
  const id = await heartbeat.getAttribute('data-message');
  await enter(page, `chaos delay message ${id} 3s`);
  await expect(story).toContainText(`The network delays message ${id} by 3s`);
  await enter(page, `chaos drop message ${id}`);
  await expect(page.locator(`[data-message="${id}"]`)).toHaveAccessibleName(/lost/);
  await enter(page, 'chaos drop message 1');
  await shows(page, 'message 1 is not in flight');

  // Any other command waits for the shell, and appears once.
  await page.keyboard.type('chaos list\n');
  await resume.click();
  await shows(page, 'nothing is broken');
  expect(await rows(page)).toMatch(/# chaos list\s+nothing is broken/);
});
