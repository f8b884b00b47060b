/** The names of unit test files, by the way in which Vitest runs them. */
export const UNIT_TESTS = '{src,tools}/**/*.test.{ts,tsx}';
/** Component tests, which render into a simulated DOM. */
export const DOM_TESTS = '{src,tools}/**/*.dom.test.tsx';
/** Tests that mock our modules, or that spy on every simulated node in their process. */
export const ISOLATED_TESTS = '{src,tools}/**/*.isolated{,.dom}.test.{ts,tsx}';
export const ISOLATED_DOM_TESTS = '{src,tools}/**/*.isolated.dom.test.tsx';
