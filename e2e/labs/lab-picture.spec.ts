/** Browser test of a lab in the picture: dashed goals, a question that a click answers, and an experiment. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { shot } from '../helpers/class-steps';
import { enter, openPage, prompt } from '../helpers/terminal';
import { skipPreloading } from '../helpers/preloading';

test.beforeEach(skipPreloading);

test('goals fill in, the run judges a click, and a slider changes an experiment', async ({
  page,
}) => {
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ path: 'e2e/golden/samples/picture-lab.md' }),
  );
  await openPage(page, '/?nodes=1&lab=./lab.md');
  const next = page.locator('.guide-next', { hasText: /Next|Finish/ });
  await expect(page.getByRole('img', { name: 'Your goal: container web' })).toBeVisible();
  await expect(page.getByRole('img', { name: 'Your goal: port 8080' })).toBeVisible();
  await prompt(page);
  await enter(page, 'docker run -d --name web -p 8080:80 nginx:alpine');
  await expect(page.locator('[data-goal]')).toHaveCount(0);
  await next.click();

  const web = page.locator('[data-object="container:web"]');
  const node = page.locator('[data-object="node:node1"]');
  await expect(web).toHaveAttribute('data-pick', 'open');
  await web.click();
  await page.getByRole('radio', { name: 'web', checked: true }).press('ArrowLeft');
  await expect(node).toHaveAttribute('data-pick', 'picked');
  await web.press('Enter');
  await accessible(page);
  await page.getByRole('button', { name: 'Confirm prediction' }).press('Enter');
  await enter(page, 'curl localhost:80');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'wrong');
  await expect(node).toHaveAttribute('data-pick', 'right');
  await next.click();

  await page.getByRole('button', { name: 'Run the experiment' }).click();
  const outcome = page.locator('.what-if-caption');
  await expect(outcome).toContainText('declared node3 dead: 2 without the change, 0 with it');
  await expect(page.locator('.what-if .board-beliefs')).toHaveCount(2);
  await shot(page, 'gossip-experiment');
  // With motion, the sides are drawn from their first frames on.
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.getByRole('slider', { name: 'seconds' }).press('End');
  await expect(outcome).toContainText('2 without the change, 2 with it');
});

test('a container shows its variables once the prediction about them is tested', async ({
  page,
}) => {
  await openPage(page, '/?lab=01-environment&step=override-a-default');
  await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible();
  await prompt(page);
  await page.locator('.terminal-screen').click();
  await enter(page, 'docker run -d --name hello -p 8080:80 -e AUDIENCE=Docker greeter');
  const hello = page.locator('[data-object="container:hello"]');
  await page.getByRole('radio', { name: 'Hello, Docker' }).check();
  await expect(hello).toContainText('writable layer · ');
  await expect(hello).not.toContainText('AUDIENCE');
  await page.getByRole('button', { name: 'Confirm prediction' }).click();
  await page.locator('.terminal-screen').click();
  await enter(page, 'curl localhost:8080');
  await expect(hello).toContainText(/AUDIENCE=Docker.*default GREETING=Hello/);
});
