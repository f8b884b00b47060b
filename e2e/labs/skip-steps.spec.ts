/** Browser tests that skip every step of the built-in labs. */
import { expect, test } from '@playwright/test';
import { hasDrills } from '../../src/labs/lab/lab.ts';
import { labAddress, ownLab, pathLabIds } from '../../src/testing/own-labs.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const ALL = pathLabIds().map(ownLab);

test.use({ viewport: { width: 1366, height: 657 } });

for (const lab of ALL) {
  test(`${lab.id} can be skipped step by step`, async ({ page }) => {
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    await page.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
    await page.goto(labAddress(lab));
    // CSS selectors are much cheaper to poll than roles.
    const failure = page.locator('.guide [role="alert"]');
    const marks = page.locator('.guide-progress i');
    const enabled = (selector: string) => page.locator(`${selector}[aria-disabled="false"]`);
    for (const [i, step] of lab.steps.entries()) {
      const { title, solution } = step;
      // Dispatch the event directly, because Playwright's click() would wait for several frames.
      await enabled('.guide-next').dispatchEvent('click');
      const left = marks.nth(i).and(page.locator(':not([aria-current])'));
      await left.or(failure).first().waitFor({ timeout: 120_000 });
      // The Back button is enabled once the next step's setup has run. That setup has to succeed too.
      await enabled('.step-actions nav > :first-child').or(failure).first().waitFor();
      expect(await failure.allTextContents(), title).toEqual([]);
      // A step is labeled "solved for you" only if all its checks passed, and Skip runs no drills.
      const label = hasDrills(step) ? 'skipped' : 'solved for you';
      if (solution.length > 0)
        await expect(marks.nth(i)).toHaveAttribute('title', `${title} (${label})`);
    }
    await expect(page.locator('.guide-body h1')).toHaveText('Lab finished');
    expect(errors).toEqual([]);
  });

  // Unlike the Skip button, a link to a step runs the earlier steps' solutions with no pause between them.
  test(`${lab.id} opens at its last step`, async ({ page }) => {
    await page.goto(`${labAddress(lab)}&step=${lab.steps.at(-1)!.id}`);
    const failure = page.locator('.guide [role="alert"]');
    const last = page.locator('.guide-progress i:last-child[data-state="now"]');
    await last.or(failure).first().waitFor({ timeout: 200_000 });
    expect(await failure.allTextContents()).toEqual([]);
  });
}
