/** A hook that keeps the page from preloading the components that a test never opens. */
import type { PlaywrightTestArgs } from '@playwright/test';

/**
 * Preloading (`fetchParts`) makes over 300 requests on every page load, which take seconds of CPU time. With this
 * hook, components load on first use, as they do early in any visit. Don't use it in tests of layout, requests,
 * memory or offline use: they need every script and style sheet, and the service worker that is registered last.
 */
export async function skipPreloading({
  context,
}: Pick<PlaywrightTestArgs, 'context'>): Promise<void> {
  await context.addInitScript(() => {
    const request = requestIdleCallback;
    // `fetchParts` passes a promise's `resolve`, a native function without a name. Other callbacks still run.
    window.requestIdleCallback = (callback, options) =>
      callback.name === '' && String(callback).includes('[native code]')
        ? 0
        : request(callback, options);
  });
}
