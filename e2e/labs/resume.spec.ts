/** The page's offers around a lab's saved run. `ui/app/resume.isolated.dom.test.tsx` covers the ways in. */
import { expect, test, type Page } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, shows, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const LAB = ownLab('02-images');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function leaveWork(page: Page, address: string): Promise<void> {
  await openPage(page, address);
  await type(page, 'node1', 'echo precious > work; cat work', '\nprecious\n');
}

test('a lab resumes by its address, starts over, and offers the saved run', async ({ page }) => {
  await leaveWork(page, `/?lab=${LAB.id}`);
  await page.goto('/?lab=11-port-taken');
  await prompt(page);
  await page.goto(`/?lab=${LAB.id}`);
  await shows(page, '\nprecious\n');
  await button(page, 'Start over').click();
  await button(page, 'Continue where you left off').click();
  await shows(page, '\nprecious\n');
  await page.goBack();
  await expect(page.locator('.bar-lab')).toHaveText(ownLab('11-port-taken').title);
});

test('a second tab continues with a copy, and can’t delete the first tab’s run', async ({
  page,
  context,
}) => {
  await leaveWork(page, `/?lab=${LAB.id}`);
  await chooseFromMenu(page, 'My runs');
  await expect(page.getByRole('dialog')).toContainText(LAB.title);
  const beside = await context.newPage();
  await openPage(beside, `/?lab=${LAB.id}`);
  await expect(beside.getByText('your changes here go to a copy')).toBeVisible();
  await type(beside, 'node1', 'wc -c work', '9 work');
  await chooseFromMenu(beside, 'My runs');
  // Both tabs keep saving, so either run can be the latest.
  const runs = beside.getByRole('dialog').getByRole('listitem');
  await expect(runs.filter({ hasText: '(copy)' })).toContainText('Open now');
  await expect(runs.filter({ hasNotText: '(copy)' })).toContainText('Already open in another tab');
  await expect(beside.getByRole('button', { name: /^Delete / })).toHaveCount(0);
});

test('a hosted lab resumes by its address', async ({ page }) => {
  const body = '---\ntitle: Ours\nnodes: 1\n---\n## One\nRead.\n';
  const headers = { 'access-control-allow-origin': '*' };
  await page.route('http://labs.test/**', (route) => route.fulfill({ body, headers }));
  await leaveWork(page, '/?lab=http://labs.test/ours.md');
  await page.goto('/notices.txt');
  await page.goto('/?lab=http://labs.test/ours.md');
  await expect(page.getByRole('heading', { name: 'One' })).toBeVisible();
  await type(page, 'node1', 'wc -c work', '9 work');
  await page.reload();
  await button(page, 'Start over').click();
  await expect(button(page, 'Continue where you left off')).toBeVisible();
  await expect(page.locator('.terminal-tab')).toHaveCount(1);
});

test('a failure demo on the stage doesn’t become the lab’s run', async ({ page }) => {
  await leaveWork(page, `/?lab=${LAB.id}`);
  await chooseFromMenu(page, 'Present on the stage');
  await page
    .getByRole('button', { name: /leader/i })
    .first()
    .click();
  await expect(page.getByText('Press → to start')).toBeVisible({ timeout: 90_000 });
  await page.goto('/notices.txt');
  await page.goto(`/?lab=${LAB.id}`);
  await shows(page, '\nprecious\n');
});

test('the lab editor leaves the open lab as it was', async ({ page }) => {
  await leaveWork(page, `/?lab=${LAB.id}`);
  await page.keyboard.press('Control+Shift+K');
  await page.keyboard.type('Write a lab');
  await page.keyboard.press('Enter');
  await expect(page.getByText('Preview of your lab.')).toBeVisible();
  await type(page, 'node1', 'rm work; echo gone', '\ngone\n');
  await page.locator('.workshop').getByRole('button', { name: 'Close', exact: true }).click();
  await expect(button(page, 'Start over')).toBeVisible();
  await type(page, 'node1', 'wc -c work', '9 work');
});
