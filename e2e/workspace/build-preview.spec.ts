/** Browser test of the editor's build preview, and of the adviser's tried improvements. */
import { expect, test, type Page } from '@playwright/test';
import { FLASK, writeProject } from '../../src/testing/preview-projects.ts';
import { accessible } from '../helpers/accessible.ts';
import { run } from '../helpers/scenes.ts';
import { enter, openPage, prompt } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test.use({ viewport: { width: 1366, height: 657 } });

const LEAKY = 'FROM alpine\nWORKDIR /app\nCOPY . .\nRUN rm .env\nCMD ls\n';

async function openEditor(page: Page, address: string, setup: string) {
  await openPage(page, address);
  await prompt(page);
  await page.locator('.terminal-screen').first().click();
  await run(page, setup);
  await enter(page, 'cd; edit app/Dockerfile');
  await expect(page.locator('.editor-preview')).toContainText('Next build');
}

async function retype(page: Page, text: string) {
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

test('an edit is previewed, and a tried improvement can be applied', async ({ page }) => {
  await openEditor(page, '/?nodes=1&seed=1', `${writeProject(FLASK)} && docker build -qt app .`);
  const install = page.locator('.cm-line', { hasText: 'pip install' });
  await expect(install).toHaveAttribute('data-note', /^Cached · [\d.]+ [kM]B$/);
  await retype(page, FLASK.Dockerfile.replace(/CMD.*/, 'CMD flask run -h 0.0.0.0'));
  await expect(install).toHaveAttribute('data-note', /^Rebuilt: follows line 3/);
  await expect(page.locator('.editor-warning')).toContainText('JSONArgsRecommended');
  const tip = page.getByRole('note', { name: 'Tip' });
  await expect(tip).toContainText(/Install dependencies before.* s before.*still runs as before/);
  await accessible(page);
  await tip.getByRole('button', { name: 'Apply and save' }).click();
  await expect(page.locator('.cm-line').nth(2)).toHaveText('COPY requirements.txt ./');
  await expect(page.getByRole('img', { name: 'not saved' })).toBeHidden();
  await retype(page, 'FROM alpine\nRU');
  await expect(page.locator('.editor-preview')).toContainText("Line 2 doesn't build yet");
  await expect(page.locator('.cm-lintRange-error')).toHaveText('RU');
  await retype(page, 'FROM alpine\nRUN while :; do :; done');
  await page.locator('.terminal-screen').first().click();
  await run(
    page,
    'sleep 2 && grep "COPY req" app/Dockerfile && test -z "$(docker images -q alpine)"',
  );
  await expect(page.locator('.editor-preview')).toContainText("didn't finish", { timeout: 60_000 });
});

test('a hidden secret is pointed out, but not in a challenge', async ({ page }) => {
  const setup = writeProject({ Dockerfile: LEAKY, '.env': 'KEY=1' });
  await openEditor(page, '/?nodes=1&seed=1', setup);
  await expect(page.locator('.editor-warning').first()).toContainText('only hides /app/.env');
  await expect(page.getByRole('note', { name: 'Tip' })).toContainText('Add .env to .dockerignore');
  await page.getByRole('button', { name: 'Apply and save' }).click();
  await expect(page.locator('.editor-warning')).toHaveText([/JSONArgsRecommended/]);
  await openEditor(page, '/?lab=11-port-taken', setup);
  await expect(page.locator('.editor-warning')).toHaveText([/JSONArgsRecommended/]);
  await expect(page.getByRole('button', { name: 'Apply and save' })).toBeHidden();
  await retype(page, 'FROM alpine\nRU');
  await expect(page.locator('.editor-preview')).toContainText("Line 2 doesn't build yet");
  await expect(page.locator('.cm-lintRange-error')).toBeHidden();
});
