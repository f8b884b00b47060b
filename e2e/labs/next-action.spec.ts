/** Browser tests that the next action is in view. `every-lab.spec.ts` checks this on each step of whole labs. */
import { expect, test, type Page } from '@playwright/test';
import { expectActionInView } from '../helpers/action.ts';
import { chooseStep } from '../helpers/menu.ts';
import { enter, openPage, prompt } from '../helpers/terminal.ts';
import { setScreen } from '../helpers/screen.ts';

const LAPTOP = { width: 1366, height: 657 };
const PHONE = { width: 390, height: 844 };
const READY = '.guide-next[aria-disabled="false"]';

async function open(page: Page, screen: typeof PHONE, query: string): Promise<void> {
  await setScreen(page, screen);
  await openPage(page, `/?${query}`);
  await prompt(page);
}

test('a phone suggests commands that suit a running swarm', async ({ page }) => {
  await open(page, PHONE, 'nodes=5&managers=3');
  await expect(page.locator('.guide-body')).toContainText('docker service create');
  await expect(page.locator('.guide-body')).not.toContainText('docker swarm init');
});

for (const screen of [LAPTOP, PHONE])
  for (const language of ['en', 'es']) {
    const place = `${screen.width} px, ${language}`;

    test(`the adviser leaves room for the lesson (${place})`, async ({ page }) => {
      await open(page, screen, `lab=01-first-container&step=4&lang=${language}`);
      await expect(page.locator('.guide-progress i').nth(1)).toHaveAttribute('data-state', 'now', {
        timeout: 120_000,
      });
      await page.locator(READY).waitFor();
      await page.locator('.terminal-screen').click();
      await enter(page, 'dokcer ps');
      await expect(page.locator('.adviser')).toContainText('dokcer');
      await expectActionInView(page.locator('.adviser-link'));
      await prompt(page);
      await enter(page, 'docker run -d --name site nginx -p 8080:80');
      await expect(page.locator('.adviser')).toContainText('-p ');
      await expectActionInView(page.locator('.adviser .adviser-link').first());
      await expectActionInView(page.locator('.adviser-message > p').first());
      await expectActionInView(page.locator('.guide-checks'));
      expect((await page.locator('.guide-body').boundingBox())!.height).toBeGreaterThan(6 * 24);
    });
  }

test('the next lab is in view above a missed prediction', async ({ page }) => {
  await open(page, LAPTOP, 'lab=01-first-container&step=3');
  await page.getByLabel('nginx sends its welcome page').check({ timeout: 120_000 });
  await page.getByRole('button', { name: 'Confirm prediction' }).click();
  await page.locator('.command-run').click();
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'wrong');
  await chooseStep(page, 12);
  await expect(page.locator('.guide-body h1')).toHaveText('Clean up', { timeout: 120_000 });
  await page.locator(READY).click();
  await expect(page.locator('.ask-again')).toBeVisible();
  for (const screen of [LAPTOP, PHONE]) {
    await setScreen(page, screen);
    await expectActionInView(page.locator('.guide-onward').first());
  }
});
