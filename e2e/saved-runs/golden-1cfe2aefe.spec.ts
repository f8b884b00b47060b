/** The links and the browser storage of `golden/1cfe2aefe`. */
import { expect, test, type Page } from '@playwright/test';
import { openLink, openStorage, restoreStorage } from '../helpers/golden.ts';
import { expectGrades } from '../helpers/gradebook-steps.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { shows } from '../helpers/terminal.ts';

const RELEASE = '1cfe2aefe';
const REPLAY = { timeout: 180_000 };

test.beforeEach(skipPreloading);

async function expectVolumesLab(page: Page): Promise<void> {
  await expect(page.locator('.guide h1')).toHaveText('Write a file in a container', REPLAY);
  await shows(page, 'Downloaded newer image for nginx:1.28');
}

test('the App view of a link names the slow database', async ({ page }) => {
  await openLink(page, RELEASE, '01-app-slow-database/link.txt');
  await page.getByRole('tab', { name: 'App', exact: true }).click(REPLAY);
  await expect(page.getByText(/demo-db is slow to answer/).first()).toBeVisible(REPLAY);
  await expect(page.getByText('differs from the saved run')).toHaveCount(0);
});

test('a link to a branch opens its lab at the first step', async ({ page }) => {
  await openLink(page, RELEASE, '04-lab-branch/link.txt');
  await expectVolumesLab(page);
});

test('the student’s storage has the lab, its branch and the written answer', async ({ page }) => {
  await openStorage(page, RELEASE);
  await expectVolumesLab(page);
  await chooseFromMenu(page, 'My runs');
  const runs = page.getByRole('dialog', { name: 'My runs' });
  await expect(runs.getByRole('listitem')).toHaveCount(3);
  await expect(runs.locator('[data-branch=true]')).toContainText(
    'docker volume create left-behind',
  );

  await page.goto('about:blank');
  await openLink(page, RELEASE, 'class/assignment.link.txt');
  const desk = page.getByRole('dialog');
  await expect(desk).toContainText('Student A');
  await desk.getByRole('button', { name: /The pantry/ }).click();
  await expect(page.locator('.guide textarea')).toHaveValue(/^=It outlives the <b>/, REPLAY);
});

test('the teacher’s storage has the grade', async ({ page }) => {
  await restoreStorage(page, RELEASE, 'storage-teacher.json');
  await page.goto('/?teach');
  await page.getByText('Grade', { exact: true }).click();
  await expectGrades(page, ['Student A|1.5|1.5']);
});
