/** Browser test for "What would break my stack?", from a file's URL to an applied fix. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { skipPreloading } from '../helpers/preloading';

test.beforeEach(skipPreloading);

const STACK = `services:
  # Customers' photos
  photos:
    image: registry.example.com/photos:4
    ports: ['80:8000']
    environment: [API_TOKEN=hunter2]
    volumes: [upload:/uploads]
    x-drydock: {start: 1s, sigterm: graceful}
volumes:
  uploads:
`;
const SIMULATING = { timeout: 90_000 };

test('a stack gets a finding, its run, and a fix', async ({ page, context }) => {
  test.slow();
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click(SIMULATING);
  await page.route('/files/photos.yml', (route) => route.fulfill({ body: STACK }));
  await page.goto('/?stack=/files/photos.yml');
  await expect(page.getByRole('alert')).toContainText(
    'photos.yml:7: service photos: undefined volume "upload"',
  );
  await page.getByLabel('Stack file').fill(STACK.replace('upload:', 'uploads:'));
  await click('Play the failures');

  const detail = page.getByRole('region', { name: 'Selected finding' });
  await expect(detail).toContainText('Data left behind', SIMULATING);
  await click('Stop');
  await expect(page.getByText('Stopped early.')).toBeVisible();
  await click('Find a fix');
  await expect(detail).toContainText('Pin photos to one node', SIMULATING);
  await accessible(page);

  const opened = context.waitForEvent('page', SIMULATING);
  await click('Open the run');
  const run = await opened;
  await expect(run.getByLabel('Explanation', { exact: true })).toContainText('photos', SIMULATING);
  await expect(run.getByLabel('What happened')).toContainText('photos');
  for (const tab of [run, page]) {
    await tab.getByRole('button', { name: /^Share/ }).click();
    await expect(tab.getByRole('dialog')).toContainText('API_TOKEN: masked');
    await tab.getByLabel('Mask the values of variables').uncheck();
    await expect(tab.getByRole('dialog')).toContainText('hunter2');
    await tab.keyboard.press('Escape');
  }
  await run.close();

  await click('Apply to my file');
  const saved = page.waitForEvent('download');
  await click('Download the file');
  expect(readFileSync(await (await saved).path(), 'utf8')).toMatch(
    /# Customers' photos[^]*node\.hostname == node\d/,
  );
});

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
