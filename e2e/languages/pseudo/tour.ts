/**
 * A tour operates the page in English. At each stop it switches the language in the menu, checks the page, and
 * switches back, so it also finds text that doesn't follow a switch.
 */
import { expect, type Frame, type Page } from '@playwright/test';
import { PSEUDO } from '../../../src/i18n/languages.ts';
import { shot } from '../../helpers/class-steps.ts';
import { SIZES } from '../../helpers/layout.ts';
import { openPage } from '../../helpers/terminal.ts';
import { clippedIn, pushedOutIn, untranslatedIn } from './problems.ts';
import { LANGUAGE_MENU } from '../../helpers/menu.ts';
import { setScreen } from '../../helpers/screen.ts';

export const LANGUAGE = process.env['DRYDOCK_LANG'] ?? PSEUDO;
export const [LAPTOP, , PHONE] = SIZES;
const POPUP = 'dialog[open], :popover-open';

export class Tour {
  readonly page: Page;
  private readonly frame: Frame;

  constructor(page: Page, frame: Frame = page.mainFrame()) {
    this.page = page;
    this.frame = frame;
  }

  /** Opens an address in the language, and checks the page once it has an element that matches `ready`. */
  async load(name: string, address: string, ready: string): Promise<void> {
    // Intl joins a list in the pseudo-language as it does in English.
    if (LANGUAGE === PSEUDO)
      await this.page.addInitScript(() => {
        Intl.ListFormat.prototype.format = (items) => [...items].join(' áñðá ');
      });
    const [path, hash = ''] = address.split(/(?=#)/);
    await openPage(this.page, `${path}${path!.includes('?') ? '&' : '?'}lang=${LANGUAGE}${hash}`);
    await this.frame.locator(ready).first().waitFor();
    await this.check(name);
  }

  /** Like `load`, and continues in English. */
  async open(name: string, address: string, ready: string): Promise<void> {
    await this.load(name, address, ready);
    await this.speak('en');
  }

  /** Unlike real clicks, these leave other menus and modal dialogs open. */
  async speak(language: string): Promise<void> {
    await this.frame.locator(LANGUAGE_MENU).first().dispatchEvent('click');
    await this.frame.locator(`.popup-menu [lang="${language}"]`).dispatchEvent('click');
    await this.frame.waitForFunction((tag) => document.documentElement.lang === tag, language);
  }

  async click(name: string | RegExp, role: 'button' | 'tab' | 'link' = 'button'): Promise<void> {
    await this.frame.getByRole(role, { name, exact: true }).first().click();
  }

  async stop(name: string, ready = 'body'): Promise<void> {
    await this.frame.locator(ready).first().waitFor();
    // A view loads its code and its data after it opens.
    await this.page.waitForTimeout(300);
    await this.speak(LANGUAGE);
    await this.check(name);
    await this.speak('en');
  }

  async stopOnPhone(name: string): Promise<void> {
    await setScreen(this.page, PHONE);
    await this.stop(name);
    await setScreen(this.page, LAPTOP);
  }

  /** Stops at a dialog or a menu, and closes it. `component` is the name of its source file. */
  async popup(component: string): Promise<void> {
    await this.stop(component, POPUP);
    await this.frame.locator(POPUP).last().press('Escape');
  }

  /** Clicks each element that matches, and stops there. */
  async stopAtEach(name: string, selector: string): Promise<void> {
    for (const [i, element] of (await this.frame.locator(selector).all()).entries()) {
      if ((await element.getAttribute('aria-selected')) === 'true') continue;
      await element.click();
      await this.stop(`${name} ${i + 1}`);
    }
  }

  async problems(): Promise<string[]> {
    await this.frame.evaluate(() =>
      document.fonts.ready.then(() => new Promise(requestAnimationFrame)),
    );
    const root = this.frame.locator(`body, .stage, ${POPUP}`).last();
    const untranslated = LANGUAGE === PSEUDO ? await untranslatedIn(root) : [];
    return [
      ...new Set([...untranslated, ...(await clippedIn(root)), ...(await pushedOutIn(root))]),
    ];
  }

  /** A failure doesn't end the tour, so one run reports every stop. */
  async check(name: string): Promise<void> {
    const message = `${name} at ${this.page.viewportSize()!.width}`;
    let problems = await this.problems();
    if (problems.length > 0) {
      // The layout may have been in transition.
      await this.page.waitForTimeout(400);
      problems = await this.problems();
    }
    expect.soft(problems.length, [message, ...problems].join('\n')).toBe(0);
    await shot(this.page, message.replace(/\W+/g, '-'));
  }
}
