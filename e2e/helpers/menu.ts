/** Browser test helpers for the menus of the top bar, the guide, the timeline and the terminals. */
import type { Page } from '@playwright/test';

const chooser = (menu: string | RegExp) => async (page: Page, item: string) => {
  await page.getByRole('button', { name: menu, exact: true }).click();
  await page.getByRole('menuitem', { name: item }).click();
};

export const chooseFromMenu = chooser('Menu');
export const chooseHelp = chooser('More help');
export const chooseOnTimeline = chooser(/^Speed: /);
export const chooseTool = chooser('Terminal tools');

export async function chooseStep(page: Page, number: number): Promise<void> {
  await page.locator('.guide-progress').click();
  await page
    .getByRole('menuitemradio')
    .nth(number - 1)
    .click();
}

/** The workspace lists the languages in its main menu. */
export const LANGUAGE_MENU = '.language > button, .bar-end > [aria-haspopup=menu]';

/** Opens Share or Search, which a guided lab keeps in the main menu. */
export async function openTool(page: Page, name: 'Share' | 'Search'): Promise<void> {
  const button = page.getByRole('button', { name, exact: true });
  await button.or(page.locator('.xterm')).first().waitFor({ state: 'attached' });
  await ((await button.count()) > 0 ? button.click() : chooseFromMenu(page, name));
}
