/** The browser tests' change of screen. A phone is a narrow window with a touch screen. */
import type { CDPSession, Page } from '@playwright/test';

const PHONE_WIDTH = 430;
/** An emulation lasts as long as its session. */
const sessions = new WeakMap<Page, CDPSession>();

/** Resizes the window, and gives it a touch screen if it is as narrow as a phone. */
export async function setScreen(
  page: Page,
  size: { width: number; height: number },
): Promise<void> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page));
  sessions.set(page, session);
  await session.send('Emulation.setTouchEmulationEnabled', { enabled: size.width <= PHONE_WIDTH });
  await page.setViewportSize(size);
}
