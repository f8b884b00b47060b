/** Browser test: a dropped project's secrets stay out of the run, and Share lists the files that are in it. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { drop } from '../helpers/folder-drop.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { enter, openPage, prompt, shows } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const SHOP = {
  '.git/info/exclude': 'todo.txt',
  '.gitignore': '.env\ncoverage/',
  '.env': 'DB_PASSWORD=hunter2\n',
  'compose.yaml': 'services:\n  db:\n    image: redis\n    env_file: .env\n',
  'coverage/index.html': '',
  'deploy/id_rsa': 'key',
  'todo.txt': '',
  'venv/bin/python': '',
};

test('a drop holds back secrets until the user adds them', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await drop(page, 'shop', SHOP);
  const notice = page.getByRole('status').filter({ hasText: '3 files in /root/shop' });
  await expect(notice.locator('label')).toHaveText([
    'DB_PASSWORD .env',
    'deploy/id_rsa',
    'coverage/',
    'todo.txt',
  ]);
  await accessible(page);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const files = page.getByRole('dialog').locator('.share-files pre');
  await expect(files).toHaveText(/^\S+\/\.env\s\S+\/\.gitignore\s\S+\/compose\.yaml$/);
  await page.keyboard.press('Escape');
  await notice.getByLabel('DB_PASSWORD').check();
  await notice.getByLabel('deploy/id_rsa').check();
  await notice.getByRole('button', { name: 'Add selected (2)' }).click();
  await expect(page.getByText('added or updated 2 files')).toBeVisible();
  await enter(page, 'cd shop/deploy; cat ../.env');
  await shows(page, 'DB_PASSWORD=hunter2');
  await drop(page, 'files', { 'a.txt': '' }, 'a.txt');
  await expect(page.getByText('copied to /root/shop/deploy/a.txt')).toBeVisible();

  await page.reload();
  await shows(page, 'DB_PASSWORD=hunter2');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('note')).toContainText(
    /private files or values.*\.env: DB_PASSWORD\s\S+id_rsa/s,
  );
  await accessible(page);
});
