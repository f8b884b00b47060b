/** Test helper that plays a lab on real engines, with the guide's "Do it for me" button. */
import { expect, type Page } from '@playwright/test';
import { confirmWith } from '../helpers/confirm.ts';
import { ownLab } from '../../src/testing/own-labs.ts';
import { chooseHelp } from '../helpers/menu.ts';

const STEP_MS = 600_000;

/** Plays the lab that is open, from its first step to its end. Every check of every step must pass. */
export async function play(page: Page, id: string): Promise<void> {
  const guide = page.getByRole('complementary', { name: 'Guide' });
  const button = (name: string) => guide.getByRole('button', { name, exact: true });
  const heading = (name: string) => guide.getByRole('heading', { name, exact: true, level: 1 });
  const ready = guide.locator('.guide-next[aria-disabled="false"]');
  const problems = guide.getByRole('alert');
  for (const { title, setup, solution, checks } of ownLab(id).steps) {
    console.log(title);
    await expect(heading(title)).toBeVisible();
    if (setup.length > 0) await button('Allow setup').click();
    await expect(ready).toBeVisible({ timeout: STEP_MS });
    if (solution.length > 0) await chooseHelp(page, 'Do it for me');
    const passed = guide.locator('.check[data-state="done"]');
    const isOver = async () =>
      (await problems.count()) > 0 ||
      ((await passed.count()) === checks.length && (await ready.isVisible()));
    await expect.poll(isOver, { timeout: STEP_MS, message: title }).toBe(true);
    await expect(problems, title).toHaveText([]);
    await ready.click();
  }
  await expect(heading('Lab finished')).toBeVisible();
}

/** Accepts the guide's offer of clean nodes, and waits for the page to come back with them. */
export async function clearNodes(page: Page): Promise<void> {
  const reloaded = page.waitForEvent('load', { timeout: STEP_MS });
  await page.getByRole('button', { name: 'Clear the nodes' }).click();
  await confirmWith(page, 'Delete everything');
  await reloaded;
}

/** Continues from the end of a lab into its sequel, on the same nodes, and plays it. */
export async function playSequel(page: Page, id: string): Promise<void> {
  await page.locator('.guide-on').click();
  await play(page, id);
}
