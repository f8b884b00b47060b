/** Browser tests for the guide's cards, and for the room that it leaves to the terminal. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { chooseStep } from '../helpers/menu.ts';
import { enter, openPage, prompt, shows, type } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

test('text about a result waits for that result, and a learner can always read on', async ({
  page,
}) => {
  await openPage(page, '/?lab=01-first-container&container-start=2');
  await prompt(page);
  await page.locator('.app-notice').getByRole('button', { name: 'Dismiss' }).click();
  await expect(page.locator('.app-notice')).toHaveCount(0);

  await page.locator('.terminal-screen').click();
  await enter(page, 'docker create --name web -p 8080:80 nginx');
  await shows(page, /^[\da-f]{64}$/m);
  const step = page.locator('.guide-body');
  const run = step.getByRole('button', { name: 'Run on node1' });
  const result = step.getByText('last line is the container');
  await run.click();
  await page.getByRole('button', { name: 'Show a fix' }).click();
  await expect(page.locator('.adviser')).toContainText('docker rm -f web && docker run');
  await expect(result).toHaveCount(0);

  await page.locator('.adviser-close').click();
  await step.getByRole('button', { name: 'Read ahead' }).click();
  await enter(page, 'docker start web; docker ps');
  await shows(page, /^[\da-f]{12} +nginx .*8080->80\/tcp +web$/m);
  await expect(result).toBeInViewport();
  await expect(step.getByText('docker run -d --name web nginx')).toBeVisible();
  await accessible(page);

  await type(page, 'node1', 'docker rm -f web; docker run -d --name web nginx', /web\n\w{64}/);
  await chooseStep(page, 7);
  const premise = step.getByText('nginx listens on port 80');
  await expect(premise).toBeVisible();
  await type(page, 'node1', 'docker stop web');
  await expect(page.locator('.adviser')).toContainText('Undo that command');
  await expect(premise).toBeVisible();
});

test('a command that is typed before its file is written doesn’t count', async ({ page }) => {
  const body =
    '---\nformat: 2\nnodes: 1\n---\n## List\n~~~file notes\nHi\n~~~\n~~~run\nls\n~~~\nThere it is.';
  await page.route(
    ({ pathname }) => pathname === '/list.md',
    (route) => route.fulfill({ body }),
  );
  await openPage(page, '/?nodes=1&lab=./list.md');
  const step = page.locator('.guide-body');
  await expect(step).toContainText('Write it for me');
  await type(page, 'node1', 'ls');
  await expect(step).toContainText('before writing the file');
  await step.getByRole('button', { name: 'Write it for me' }).click();
  await expect(step).toContainText('Written');
  await expect(step).not.toContainText('There it is');
  await type(page, 'node1', 'ls', 'notes');
  await expect(step).toContainText('There it is');
});
