/** Accessibility checks that browser tests run on every view they visit. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';

/**
 * Asserts that axe finds no serious or critical violations or, with `'all'`, none at all. The terminal screen is
 * excluded because xterm renders it.
 */
export async function accessible(page: Page, level: 'serious' | 'all' = 'serious'): Promise<void> {
  await settled(page);
  // Loading axe takes longer than running it, so replace its source with an empty statement if the page has it.
  const hasAxe = page.frames().length === 1 && (await page.evaluate(() => 'axe' in window));
  // Don't let axe open its extra page for cross-origin frames. There are none, and skipping it halves the run
  // time.
  const { violations } = await new AxeBuilder({ page, ...(hasAxe && { axeSource: ';' }) })
    .exclude('.xterm')
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
    // A card in a picture shows several shortened facts, and its name says them as one sentence.
    .disableRules('label-content-name-mismatch')
    .analyze();
  const counted = violations.filter(
    ({ impact }) => level === 'all' || impact === 'serious' || impact === 'critical',
  );
  const found = counted.flatMap((v) =>
    v.nodes.map((n) => `${v.id}: ${n.target.join(' ')}: ${n.html}`),
  );
  expect(found).toEqual([]);
}

/** Waits for all one-time animations to finish: an element that is fading in has no contrast yet. */
async function settled(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const once = document
      .getAnimations()
      .filter(({ effect }) => Number.isFinite(effect?.getComputedTiming().endTime));
    await Promise.allSettled(once.map((animation) => animation.finished));
  });
}
