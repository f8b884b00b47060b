/** Browser test helper for the confirmation of actions that destroy work. */
import type { Page } from '@playwright/test';

export const confirmation = (page: Page) => page.getByRole('alertdialog');

export const confirmWith = (page: Page, name: string) =>
  confirmation(page).getByRole('button', { name, exact: true }).click();
