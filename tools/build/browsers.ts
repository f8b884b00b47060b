/**
 * The oldest browsers that the page supports. When they change, so do the feature tests in `public/boot.js`, `lib`
 * in the browser's and the pure tsconfig, and the bans in `.oxlintrc.json`.
 */
export const BROWSERS = { chrome: 120, firefox: 128, safari: 17 };

/** Vite's target for every bundle that a browser runs. iOS needs some CSS prefixes that a Mac doesn't. */
export const BROWSER_TARGET = Object.entries({ ...BROWSERS, ios: BROWSERS.safari }).map(
  ([name, version]) => name + version,
);
