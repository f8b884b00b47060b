/** Browser tests of a run that differs from the lab's: what the guide says, and what it no longer claims. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { ALL_ONLY } from '../helpers/gate';
import { skipPreloading } from '../helpers/preloading';
import { openPage, prompt, speed, type } from '../helpers/terminal';

test.use({ viewport: { width: 1366, height: 657 } });
test.beforeEach(skipPreloading);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('another setting is named once, and both runs can be compared', async ({ page }) => {
  const [step, adviser] = [page.locator('.guide-body'), page.locator('.adviser')];
  await openPage(page, '/?lab=01-swarm-at-work&step=5');
  await page.getByRole('radio', { name: 'It stops all five' }).check({ timeout: 120_000 });
  await expect(page.locator('.step-status')).toBeHidden();
  await button(page, 'Confirm prediction').click();
  await speed(page, '10×');
  const update = 'docker service update --image nginx:1.29 --update-parallelism 5 nginx1';
  await type(page, 'node1', update, 'converged');
  await expect(adviser.locator('[data-difference="--update-parallelism"]')).toContainText(
    '5, not 1',
  );
  await expect(adviser).toContainText(/requests fail.*Your prediction isn’t graded/);
  await expect(step).toContainText(/With the lab’s command.*one by one/s);
  await expect(step.locator('.question')).toHaveAttribute('data-verdict', 'different');
  await accessible(page);

  await button(page, 'Compare both runs').click();
  await expect(page.locator('.what-if-sides')).toContainText(/Your run.*The lab’s run/s);
  await page.keyboard.press('Escape');
  await button(page, 'Next step').click();
  await expect(step).toContainText('Your run: --update-parallelism 5');
  await expect(adviser).toHaveCount(0);
});

test('a rewind takes a difference back', ALL_ONLY, async ({ page }) => {
  const step = page.locator('.guide-body');
  await openPage(page, '/?lab=01-first-container');
  // The prompt may come before the step starts, and a rewind restores whatever was typed by then.
  await expect(step).toContainText('docker run');
  await expect(page.locator('.step-status')).toBeHidden();
  await type(page, 'node1', 'docker run -d --name web --cap-drop NET_RAW nginx');
  await expect(page.locator('[data-difference="--cap-drop"]')).toContainText('NET_RAW added');
  await button(page, 'Rewind').click();
  await expect(step).not.toContainText('With the lab’s command');
  await expect(page.locator('.step-status')).toBeHidden();
  await prompt(page);
  await type(page, 'node1', 'docker run --name=web -d nginx');
  await expect(step).toContainText('last line is the container');
  await expect(page.locator('.adviser')).toHaveCount(0);

  await type(page, 'node1', 'docker stop web');
  await expect(page.locator('.check')).toHaveAttribute('data-state', 'open');
  await expect(page.locator('.check')).toContainText('it has exited');
});
