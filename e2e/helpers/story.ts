/** The timeline's story. */
import type { Locator, Page } from '@playwright/test';

/** Opens the list of the last command's events, and returns it. */
export async function openStory(page: Page): Promise<Locator> {
  const toggle = page.locator('.story-toggle');
  if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
  return page.locator('.story-list');
}
