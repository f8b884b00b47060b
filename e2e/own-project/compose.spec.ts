/**
 * Browser test for a user's own Compose project: its folder is dropped onto the page, started, changed and
 * rebuilt, and the view reflects each step.
 */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { dropFolder } from '../helpers/folder-drop';
import { enter, openPage, prompt, shows, speed } from '../helpers/terminal';
import { skipPreloading } from '../helpers/preloading';

test.beforeEach(skipPreloading);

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

test('a dropped project starts, and can be changed and rebuilt', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await dropFolder(page, 'shop', FILES);
  const [summary, plan] = [page.locator('.compose-summary'), page.locator('.compose-plan')];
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
});
