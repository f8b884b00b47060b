/** Browser tests for the manual in the site. written-site.spec.ts covers the single-file page's manual. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { findsSection } from '../helpers/manual.ts';
import { Site } from '../helpers/site.ts';

test.use({ serviceWorkers: 'allow' });

let site: Site;
test.beforeEach(async () => {
  site = new Site();
  await site.open();
});
test.afterEach(() => site.close());

test('the manual is accessible in both themes, on a phone, and under a strict policy', async ({
  page,
}) => {
  site.policy = "default-src 'self'";
  await page.goto(`${site.address}manual/class.html`);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await findsSection(page);
  expect(site.violations).toEqual([]);
  await page.getByRole('searchbox').fill('lab');
  await expect(page.getByRole('status')).toContainText('results');
  await accessible(page, 'all');

  await page.evaluate(() => localStorage.setItem('drydock.theme', 'dark'));
  await page.setViewportSize({ width: 320, height: 700 });
  await page.getByRole('link', { name: 'Drydock manual' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await accessible(page, 'all');
  const overflow = (root: Element) => root.scrollWidth - root.clientWidth;
  expect(await page.locator('html').evaluate(overflow)).toBeLessThanOrEqual(0);
});
