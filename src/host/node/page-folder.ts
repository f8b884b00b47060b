/**
 * Location of the web page's static files, for code that runs in Node.js: `public/` in a source checkout, or
 * the built page's `dist/` in a release.
 */
import { CURRENT_BUILD, UNRELEASED } from '../older/builds.ts';

export const PAGE = new URL(
  CURRENT_BUILD === UNRELEASED ? '../../../public/' : '../../../dist/',
  import.meta.url,
);

/** The reason that simulated programs print when a pack isn't among those files. */
export const WHY_NO_PACK =
  'its pack is missing; run "npm run build" in the Drydock checkout, with access to the npm registry';
