/** A step of a built-in lab, done with a setting that changes its outcome. */
import { expect, type Page } from '@playwright/test';
import { speed, type } from './terminal.ts';

export const ROLLING_UPDATE = '/?lab=01-swarm-at-work&step=5';

export async function updateAllAtOnce(page: Page): Promise<void> {
  await page.getByRole('radio', { name: 'It stops all five' }).check({ timeout: 90_000 });
  await expect(page.locator('.step-status')).toBeHidden();
  await page.getByRole('button', { name: 'Confirm prediction' }).click();
  await speed(page, '10×');
  const update = 'docker service update --image nginx:1.29 --update-parallelism 5 nginx1';
  await type(page, 'node1', update, 'converged');
  await speed(page, '1×');
}
