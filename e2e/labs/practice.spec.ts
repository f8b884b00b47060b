/** Browser tests for practice: a lab's ending, the schedule, the placement round, and challenges. */
import { expect, test, type Page } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { button } from '../helpers/class-steps.ts';
import { savedBy } from '../helpers/gradebook-steps.ts';
import { chooseFromMenu, chooseStep } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { enter, openPage, prompt, speed } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });
test.beforeEach(skipPreloading);

const guide = (page: Page) => page.locator('.guide-body');
const offer = (page: Page) => page.locator('.practice-offer');
const forward = (page: Page) => page.locator('.guide-next[aria-disabled="false"]');
const setDay = (page: Page, day: number) => page.clock.setSystemTime(new Date(2027, 2, day, 10));

async function solve(page: Page, line: string): Promise<void> {
  await expect(forward(page)).toBeVisible();
  await prompt(page);
  await page.locator('.xterm-helper-textarea').first().focus();
  await enter(page, line);
  await expect(forward(page)).toHaveText('Next step', { timeout: 30_000 });
}

/** Waits until the run is saved, and opens the plain address as on another day. */
async function comeBack(page: Page, day: number): Promise<void> {
  await page.waitForFunction(() => JSON.stringify(history.state).includes('isFinished'));
  await setDay(page, day);
  await page.goto('/');
  await expect(button(page, 'Just play')).toBeVisible();
}

test('a lab, a failed task a week later, and its return', async ({ page }) => {
  const { steps } = ownLab('01-environment');
  await setDay(page, 1);
  await openPage(page, '/?lab=01-environment');
  await guide(page).locator('.command-run:enabled').click();
  await guide(page).getByRole('radio', { name: 'red' }).check();
  await button(page, 'Confirm prediction').click();
  await solve(page, 'docker run --rm alpine env; docker run --rm -e COLOR=blue alpine env');
  await expect(guide(page)).toContainText('Surprise: it isn’t what you predicted.');
  await chooseStep(page, steps.length);
  await expect(guide(page).locator('h1')).toHaveText(steps.at(-1)!.title, { timeout: 60_000 });
  await solve(
    page,
    'docker rm -f shop; docker run -d --name shop -p 9090:80 --env-file shop.env $(docker inspect -f {{.Config.Image}} hello)',
  );
  await forward(page).click();

  const again = page.getByRole('region', { name: 'Predictions to try again' });
  await again.getByRole('radio', { name: "It isn't set" }).check();
  await again.getByRole('button', { name: 'Check answer' }).click();
  await expect(again.getByRole('status')).toContainText('Correct.');
  await expect(offer(page)).toContainText('Set an environment variable');
  await accessible(page);

  await comeBack(page, 8);
  await expect(offer(page)).toContainText('1 task to practice, about 2 min');
  await offer(page).click();
  await expect(guide(page)).toContainText('Get shop running with MODE set to live');
  await button(page, 'Hint').click();
  await button(page, 'Show hint 2 of 2').click();
  await expect(guide(page)).toContainText('-e ___=___');
  await button(page, 'Solution').click();
  await expect(guide(page)).toContainText('-e REGION=eu');
  await expect(page.locator('.command-run')).toHaveCount(0);
  await forward(page).click();
  await expect(guide(page)).toContainText('This task comes back tomorrow');
  await chooseFromMenu(page, 'All labs');
  await expect(page.getByRole('link', { name: 'environment variable Needed help' })).toBeVisible();

  await comeBack(page, 9);
  await offer(page).click();
  await expect(guide(page)).toContainText('Get blog running with LEVEL set to debug');
  const observation = page.locator('.check em');
  await prompt(page);
  await expect(observation).toHaveCount(0);
  await page.locator('.xterm-helper-textarea').first().focus();
  await enter(page, 'docker rm -f blog');
  await expect(observation).toContainText('no container is named blog', { timeout: 30_000 });
  await enter(page, 'docker run -d --name blog -e LEVEL=debug nginx');
  await expect(observation).toContainText('REGION has lost its value', { timeout: 30_000 });
  await solve(
    page,
    'docker rm -f blog; docker run -d --name blog -e LEVEL=debug -e REGION=us nginx',
  );
  await forward(page).click();
  await expect(guide(page)).toContainText('This task comes back in 7 days.');
  await expect(guide(page)).toContainText('This browser may delete your progress');
  expect(String(await savedBy(page, 'Export progress'))).toContain('"level": 1');
  await chooseFromMenu(page, 'All labs');
  await expect(page.getByRole('link', { name: 'environment variable Done unaided' })).toBeVisible();
  await accessible(page);

  // Reopening the solved run on the day that it is due isn't another success.
  await comeBack(page, 16);
  await button(page, 'Reopen your last run').click();
  await expect(offer(page)).toContainText('Still due today');
});

test('the placement round ends at the first task that needs help', async ({ page }) => {
  await openPage(page, '/');
  await page.getByRole('link', { name: 'Find your level' }).click();
  await expect(guide(page)).toContainText('Task 1 of 5');
  await solve(page, 'docker run -d --name shop -p 8080:80 nginx');
  await forward(page).click();
  await offer(page).click();
  await expect(guide(page).getByRole('note')).toContainText('Task 2 of 5');
  await forward(page).click();
  await page.locator('.guide-on').click();
  await expect(page).toHaveURL(/\?lab=04-volumes$/);
  const stored = await page.evaluate(() => localStorage.getItem('drydock.labs')!);
  expect(stored.match(/"isUnaided":\w+/g)).toEqual(['"isUnaided":true']);
});

test('a teacher finds the practice tasks', async ({ page }) => {
  await page.goto('/?teach');
  await page.getByRole('searchbox', { name: 'Search labs' }).fill('quorum');
  await button(page, 'Add Recover quorum').click();
  await expect(button(page, 'Add Recover quorum')).toHaveAttribute('aria-disabled', 'true');
});

test('a challenge shows its task, hides its cause, and needs no prediction', async ({ page }) => {
  await openPage(page, '/?lab=19-no-room');
  const pending = page.getByRole('group', { name: 'Pending tasks of web' });
  await expect(pending).toBeVisible();
  await expect(pending).not.toContainText('limit');
  await expect(page.locator('.guide-task')).toBeInViewport();
  await speed(page, '10×');
  await solve(page, 'docker service update -d --replicas-max-per-node 2 web');
});
