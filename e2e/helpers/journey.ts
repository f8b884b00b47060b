/** The setup of the gate's browser tests, which must be cheap and fail quickly. */
import { expect, type Page } from '@playwright/test';
import { serverTest } from './class-steps.ts';
import { skipPreloading } from './preloading.ts';
import { Site } from './site.ts';
import { openPage, prompt } from './terminal.ts';

/** A journey skips preloading unless it sets `preloads`, and fails if a page throws an uncaught error. */
export const test = serverTest.extend<{ preloads: boolean; site: Site }>({
  preloads: [false, { option: true }],
  actionTimeout: 30_000,
  context: async ({ context, preloads }, use, info) => {
    info.setTimeout(150_000);
    const errors: Error[] = [];
    context.on('weberror', (error) => errors.push(error.error()));
    if (!preloads) await skipPreloading({ context });
    await use(context);
    expect(errors).toEqual([]);
  },
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  site: async ({}, use) => {
    const site = new Site();
    await site.open();
    await use(site);
    await site.close();
  },
});

/** Opens the page and waits for its prompt. The wait is short, because a broken page costs it in every journey. */
export async function start(page: Page, address?: string): Promise<void> {
  await openPage(page, address);
  await prompt(page, 25_000);
}
