/** Browser tests of a learner who types their own commands, and of the one adviser who answers a mistake. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { chooseStep } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, type } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });
test.beforeEach(skipPreloading);

const next = (page: Page) => page.getByRole('button', { name: 'Next step' }).click();

test('other commands open the cards, and a mistake gets one fix that suits the step', async ({
  page,
}) => {
  const step = page.locator('.guide-body');
  const adviser = page.locator('.adviser');
  await openPage(page, '/?lab=01-first-container');
  await type(page, 'node1', 'docker create --name=web nginx:latest && docker start web');
  await expect(step).toContainText('last line is the container');
  await next(page);
  await type(page, 'node1', 'docker run -d --name site -p 80:8080 nginx');
  // Otherwise the click below could reach this tip, just before the next one replaces it.
  await adviser.getByRole('button', { name: 'Dismiss the tip' }).click();
  await type(page, 'node1', 'curl localhost:80');
  await adviser.getByRole('button', { name: 'Show a fix' }).click();
  await expect(adviser).toContainText('docker rm -f site && docker run -d --name site -p 8080:80');
  await expect(adviser).toContainText('it does what this step needs');
  await accessible(page);
  await adviser.getByRole('button', { name: 'Why?' }).click();
  await expect(page.locator('.why-fix')).toContainText('-p 8080:80');
  await page.keyboard.press('Escape');
  await adviser.getByRole('button', { name: 'Run on node1' }).click();
  await expect(step).toContainText('The browser now shows');
  await expect(adviser).toHaveCount(0);

  await chooseStep(page, 6);
  await expect(step.locator('h1')).toHaveText('List your containers');
  await expect(step.locator('.command-run')).toBeEnabled();
  await type(page, 'node1', 'docker container ls');
  await expect(step).toContainText('Each row is one container');
  await type(page, 'node1', 'nginx -v');
  await next(page);
  await page.getByRole('radio', { name: 'nginx sends its welcome page' }).check();
  await page.getByRole('button', { name: 'Confirm prediction' }).click();
  await type(page, 'node1', 'wget -qO- 127.0.0.1');
  await expect(step).toContainText('Surprise: it isn’t what you predicted.');
  await expect(step).toContainText('It never reaches');
  await expect(adviser).toHaveCount(0);
});

test('a teacher’s lab is rehearsed in the page', async ({ page }) => {
  const body = '---\nnodes: 1\n---\n## Write\n~~~run\necho hi > notes\n~~~\nThere it is.';
  await page.route(
    ({ pathname }) => pathname === '/write.md',
    (route) => route.fulfill({ body }),
  );
  await openPage(page, '/?nodes=1&lab=./write.md');
  await type(page, 'node1', 'echo ho > notes');
  await expect(page.locator('.guide-body')).toContainText('after you run this');
  await type(page, 'node1', 'sed -i s/o/i/ /root/notes');
  await expect(page.locator('.guide-body')).toContainText('There it is.');
});
