/** Tags that decide when a long browser test runs (playwright.config.ts). */
export const THIRDS = ['@first-third', '@second-third', '@last-third'] as const;

/** The tests that install and build from nothing. Each takes as long as a group of other long tests. */
export const FRESH_CLONES = ['@git-url', '@npm-pack', '@npm-start', '@gen-release'] as const;

/**
 * Assigns a long test in a file of short tests to one of three groups. The full suite runs one group at a time,
 * so tests of a main journey (lab, demo, class, embed, saved run) use `FULL_ONLY` instead.
 */
export const inThird = (third: 0 | 1 | 2) => ({ tag: THIRDS[third] });

/** The test runs in every `npm test -- --full`, and never in plain `npm test`. */
export const FULL_ONLY = { tag: '@full-only' };
