/** Journeys with a user's own files: a Compose project and a stack. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { dropFolder } from '../helpers/folder-drop.ts';
import { start, test } from '../helpers/journey.ts';
import { chooseTool } from '../helpers/menu.ts';
import { enter, shows, speed } from '../helpers/terminal.ts';

const FILES = {
  'compose.yaml': `services:
  web:
    build: ./web
    init: true
    environment:
      TONE: low
    depends_on:
      db: { condition: service_healthy }
  db:
    image: alpine:3.18
    init: true
    command: sleep 1000
    healthcheck:
      test: test -f /ready
      interval: 1s
      retries: 9999
`,
  'web/Dockerfile': 'FROM alpine:3.18\nCOPY greeting /\nCMD ["sleep", "1000"]\n',
  'web/greeting': 'hello\n',
};

const PROMPT_THERE = /~\/shop # ?$/;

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

test('a dropped project starts, and can be changed and rebuilt', async ({ page }) => {
  await start(page, '/?nodes=1');
  await dropFolder(page, 'shop', FILES);
  const summary = page.locator('.compose-summary');
  const plan = page.locator('.compose-plan');
  await expect(summary).toHaveText("shop hasn't been started.");
  await expect(page.locator('[data-object="service:web"]')).toContainText('not created');
  await speed(page, '10×');
  await enter(page, 'docker compose --project-directory shop up -d 2> /dev/null &');
  await expect(summary).toHaveText(
    /^web is waiting for db to be healthy\. \d+ of 9999 checks failed\.$/,
  );
  await expect(page.locator('[data-object="container:shop-web-1"]')).toContainText(
    'waiting for db',
  );
  await enter(page, 'docker exec shop-db-1 touch /ready');
  await expect(summary).toHaveText('shop is running.');
  await enter(page, 'echo good morning > shop/web/greeting; sed -i s/low/high/ shop/compose.yaml');
  await expect(plan).toContainText('greeting changed after the image of web was built');
  await expect(plan).toContainText(
    'compose.yaml line 6environment.TONE: lowenvironment.TONE: high',
  );
  await accessible(page);
  await plan.getByRole('button', { name: 'Run docker compose up -d --build' }).click();
  await expect(plan.locator('.compose-recreated')).toContainText('environment.TONE: high');
  await shows(page, PROMPT_THERE);
  await enter(page, 'clear; docker compose exec web cat /greeting');
  await shows(page, 'good morning');

  await test.step('the editor previews the next build of a picked file', async () => {
    await expect(page.locator('.drop-told')).toBeHidden();
    await chooseTool(page, 'Edit a file');
    for (const name of ['web', 'Dockerfile'])
      await page.getByRole('treeitem', { name, exact: true }).click();
    await expect(page.locator('.cm-line', { hasText: 'COPY' })).toHaveAttribute(
      'data-note',
      /^Cached/,
    );
  });

  await test.step('Search opens a file of the project', async () => {
    await page.keyboard.press('Control+Shift+K');
    await page.keyboard.type('compose.yaml');
    await page.getByRole('option', { name: /^compose.yaml/, selected: true }).click();
    await expect(
      page.getByRole('treeitem', { name: 'compose.yaml', selected: true }),
    ).toBeVisible();
    await accessible(page);
  });
});

test('a stack gets a finding, its run, and a fix', async ({ page, context }) => {
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.route('/files/photos.yml', (route) => route.fulfill({ body: STACK }));
  await page.goto('/?stack=/files/photos.yml');
  await expect(page.getByRole('alert')).toContainText(
    'photos.yml:7: service photos: undefined volume "upload"',
  );
  await page.getByLabel('Stack file').fill(STACK.replace('upload:', 'uploads:'));
  await click('Play the failures');

  const detail = page.getByRole('region', { name: 'Selected finding' });
  await expect(detail).toContainText('Data left behind');
  await click('Stop');
  await expect(page.getByText('Stopped early.')).toBeVisible();
  await click('Find a fix');
  await expect(detail).toContainText('Pin photos to one node');
  await accessible(page);

  const opened = context.waitForEvent('page');
  await click('Open the run');
  const run = await opened;
  // The new tab replays the whole trial first, which can take half a minute beside other tests.
  await expect(run.getByLabel('Explanation', { exact: true })).toContainText('photos', {
    timeout: 60_000,
  });
  await expect(run.getByLabel('What happened')).toContainText('photos');
  for (const tab of [run, page]) {
    await tab.getByRole('button', { name: /^Share/ }).click();
    await expect(tab.getByRole('dialog', { name: /^Share this/ })).toContainText(
      'API_TOKEN: masked',
    );
    await tab.getByLabel('Mask secrets and the values of variables').uncheck();
    // A finding's run never had the secret.
    await expect(tab.getByRole('dialog', { name: /^Share this/ })).toContainText(
      tab === run ? /every value[^]*API_TOKEN: masked/ : 'hunter2',
    );
    await tab.keyboard.press('Escape');
  }
  await run.reload();
  await expect(run.locator('.canvas-view')).toContainText('photos');
  await run.close();

  await click('Watch side by side');
  const fixed = page.getByRole('dialog').frameLocator('[title="With the change"]');
  await expect(fixed.locator('.canvas-view')).toContainText('photos');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('form', { name: 'Assumptions' })).toContainText('photos');

  await click('Apply to my file');
  const saved = page.waitForEvent('download');
  await click('Download the file');
  expect(readFileSync(await (await saved).path(), 'utf8')).toMatch(
    /# Customers' photos[^]*node\.hostname == node\d/,
  );
});
