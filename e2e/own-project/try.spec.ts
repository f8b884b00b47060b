/** Browser test for "What would break my stack?" with a Compose file. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test('a Compose file gets a converted copy, whose warning shows before any verdict', async ({
  page,
}) => {
  await page.goto('/?stack');
  await page.getByLabel('Stack file').fill(readFileSync('e2e/stacks/compose.yml', 'utf8'));
  await page.getByRole('button', { name: 'Play the failures' }).click();
  await expect(page.getByLabel('Differences from Compose')).toContainText('build images');
  await page.getByRole('button', { name: 'Test a converted copy' }).click();
  await expect(page.getByLabel('Warnings')).toContainText('has no named volume');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('1 warning');
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(page.getByLabel('What to do first')).toContainText('Back up db');
  await accessible(page);
});
