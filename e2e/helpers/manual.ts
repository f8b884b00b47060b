/** Browser test helper for the manual. */
import { expect, type Page } from '@playwright/test';
import { chooseFromMenu } from './menu.ts';

/** Follows Help's link to the teacher's guide, and returns the tab that opens. */
export async function openTeachersGuide(page: Page): Promise<Page> {
  await chooseFromMenu(page, 'Help');
  const opening = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Teacher’s guide' }).click();
  const guide = await opening;
  await expect(guide.getByRole('heading', { level: 1 })).toHaveText(/teach/i);
  return guide;
}

/** Searches with the keyboard, opens a section of another page, and goes back to the teacher's guide. */
export async function findsSection(manual: Page): Promise<void> {
  const field = manual.getByRole('searchbox', { name: 'Search the manual' });
  await field.fill('xylophone');
  await expect(manual.getByRole('status')).toContainText('No results for “xylophone”');
  await field.fill('cluster lifetime');
  const result = manual.getByRole('link', { name: /› Cluster lifetime/ });
  await expect(result).toBeVisible();
  await field.press('ArrowDown');
  await expect(result).toBeFocused();
  await manual.keyboard.press('Enter');
  await expect(manual.getByRole('heading', { name: 'Cluster lifetime' })).toBeInViewport();
  await manual.goBack();
  await expect(manual.getByRole('heading', { level: 1 })).toHaveText(/teach/i);
}
