/** Browser test helper for the top bar's main menu. */
import type { Page } from '@playwright/test';

export async function chooseFromMenu(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: item }).click();
}
