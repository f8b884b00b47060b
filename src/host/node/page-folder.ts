/**
 * Location of the web page's static files, for code that runs in Node.js: `public/` in a source checkout, or
 * the built page's `dist/` in a release.
 */
import { TODAYS, UNRELEASED } from '../machines';

export const PAGE = new URL(
  TODAYS === UNRELEASED ? '../../../public/' : '../../../dist/',
  import.meta.url,
);
