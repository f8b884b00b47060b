/** Browser tests for the first page, and the ways to and from it. The site is served under a sub-path. */
import { expect, test, type Page } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { button } from '../helpers/class-steps.ts';
import { Site } from '../helpers/site.ts';
import { openPage, shows, type } from '../helpers/terminal.ts';

let site: Site;
test.beforeEach(async () => {
  site = new Site();
  await site.open();
});
test.afterEach(() => site.close());

const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });

async function goHome(page: Page): Promise<void> {
  await link(page, 'Drydock home').last().press('Enter');
  await expect(button(page, 'Just play')).toBeVisible();
}

test('the layers tile opens an image with two containers', async ({ page }) => {
  await page.goto(site.address);
  await link(page, /^Open an image/).click();
  const view = page.locator('.canvas-view');
  for (const name of ['one', 'two'])
    await expect(view.locator(`[data-object="container:${name}"]`)).toBeVisible();
  await expect(view).toContainText('data.db');
});

test('learners, teachers and speakers need at most two clicks', async ({ page }) => {
  await page.goto(site.address);
  for (const [name, target] of [
    [/^Break Raft/, /^Elect a leader/],
    [/^Break Raft/, /^Beat a single ping/],
  ] as const) {
    await link(page, name).click();
    await expect(link(page, target)).toBeVisible();
    await goHome(page);
  }
  await link(page, /^Ship an app/).click();
  await expect(page.locator('.guide-body h1')).toHaveText('Meet the app');
  await goHome(page);
  await link(page, 'Teach').click();
  await link(page, 'Teach this course').first().click();
  await expect(page.getByLabel('Link for your students')).toBeVisible();
  await goHome(page);
  await link(page, 'Teach').click();
  await link(page, /^Assign labs/).click();
  await expect(link(page, 'Courses')).toBeVisible();
  await goHome(page);
  await link(page, 'Failure demos').click();
  await link(page, 'Present Network partition').click();
  await expect(page.getByRole('heading', { name: 'Network partition', level: 2 })).toBeVisible();
});

test('the logo keeps the run', async ({ page }) => {
  await openPage(page, site.address);
  await button(page, 'Just play').click();
  await page.getByRole('menuitem', { name: 'empty nodes' }).click();
  await type(page, 'node1', 'docker swarm init', 'Swarm initialized');
  await goHome(page);
  await button(page, 'Continue where you left off').click();
  await shows(page, 'Swarm initialized');
  await expect(page).toHaveURL(site.address);
});

test('Back leaves a lab, whether it was started or resumed', async ({ page }) => {
  await openPage(page, site.address);
  await link(page, 'Start the first lab').click();
  await type(page, 'node1', 'echo $((6 * 7))', '42');
  await page.waitForFunction(() => localStorage.getItem('drydock.last-run'));
  await page.goBack();
  await button(page, 'Continue where you left off').click();
  await expect(page.locator('.guide-body h1')).toHaveText('Run a container');
  await page.evaluate(() => history.back());
  await expect(button(page, 'Just play')).toBeVisible();
  await page.evaluate(() => history.forward());
  await expect(page.locator('.guide-body h1')).toHaveText('Run a container');
});

test('a finished lab reopens only on request', async ({ page }) => {
  const { id, steps } = ownLab('01-first-container');
  await openPage(page, `${site.address}?lab=${id}`);
  for (const { title } of steps) {
    await expect(page.locator('.guide-body h1')).toHaveText(title);
    await page.locator('.guide-next[aria-disabled="false"]').press('Enter');
    // A second Enter must not skip the new step.
    await expect(page.getByRole('region', { name: 'Step', exact: true })).toBeFocused();
  }
  await page.waitForFunction(() => JSON.stringify(history.state).includes('isFinished'));
  await page.goto(site.address);
  await button(page, 'Reopen your last run').click();
  await expect(page.getByRole('heading', { name: 'Lab finished' })).toBeVisible();
});

test.describe('offline', () => {
  test.use({ serviceWorkers: 'allow' });

  test('both searches find courses and the manual', async ({ page }) => {
    await page.goto(`${site.address}?nodes=1#labs`);
    await expect
      .poll(() => page.evaluate(async () => !!(await caches.match('courses/index.json'))), {
        timeout: 120_000,
      })
      .toBe(true);
    await site.close();
    for (const word of ['syllabus', 'teach', 'course']) {
      await page.getByRole('searchbox').fill(word);
      await expect(link(page, 'Containers and orchestration')).toBeVisible();
    }
    await expect(link(page, /^Courses, exams and class options/).first()).toBeVisible();
    await accessible(page);
    await page.keyboard.press('Control+Shift+K');
    await page.keyboard.type('course');
    await expect(page.getByRole('option', { selected: true })).toHaveText('Courses');
    await expect(page.getByRole('option', { name: 'Set the clock' })).toHaveCount(0);
    await page.keyboard.press('Escape');
    await goHome(page);
    await button(page, 'Search').click();
    await page.keyboard.type('check sentences');
    await expect(page.getByRole('option', { selected: true })).toContainText(
      /^Check sentences(?! ›)/,
    );
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: 'Check sentences', level: 1 })).toBeInViewport();
    await goHome(page);
  });
});
