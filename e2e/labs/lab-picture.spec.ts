/** Browser test of a picture that doesn't give away the answer to a prediction. */
import { expect, test } from '@playwright/test';
import { enter, openPage, prompt } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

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
  await expect(hello).toContainText('running');
  await expect(hello).not.toContainText('AUDIENCE');
  await page.getByRole('button', { name: 'Confirm prediction' }).click();
  await page.locator('.terminal-screen').click();
  await enter(page, 'curl localhost:8080');
  await expect(hello).toContainText(/AUDIENCE=Docker.*default GREETING=Hello/);
});
