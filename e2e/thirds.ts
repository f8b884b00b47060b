/** Tags that decide when a long browser test runs (playwright.config.ts). */
export const THIRDS = ['@first-third', '@second-third', '@last-third'] as const;

/** Tags a test so that it runs in one of every three test runs, in rotation. */
export const inThird = (third: 0 | 1 | 2) => ({ tag: THIRDS[third] });

/** The test runs in every `npm test -- --full`, and never in plain `npm test`. */
export const FULL_ONLY = { tag: '@full-only' };
