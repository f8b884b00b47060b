/** The things that tests need besides the source. Each is made once in a run, when the first test needs it. */
import { join } from 'node:path';
import { findBrowser } from '../find-browser.ts';
import { root } from '../install.ts';
import { NOTHING, sum, type Outcome } from './reports.ts';
import { check, script } from './runners.ts';

/** Runs tests once their prerequisite is there. If it can't be made, that is their failure. */
type Prerequisite = (tests: () => Promise<Outcome>) => Promise<Outcome>;

function prerequisite(make: () => Promise<Outcome>): Prerequisite {
  let making: Promise<Outcome> | undefined;
  return async (tests) => {
    const made = await (making ??= make());
    return made.failed.length > 0 ? made : tests();
  };
}

export const withPacks = prerequisite(() => check('packs', script('tools/generate/all.ts')));

/** Making the packs takes minutes on one core, so it pays to start beside the static checks. */
export const startPacks = (): void => void withPacks(() => Promise.resolve(NOTHING));

/** The built page and programs, and a browser to open the page in. */
export const withBuild = prerequisite(async () => {
  const built = await withPacks(() =>
    check('production build', ['tools/package/build.ts', '--plain']),
  );
  process.env['DRYDOCK_DIST'] = join(root, 'dist');
  try {
    const browser = await findBrowser();
    if (browser !== undefined) process.env['DRYDOCK_BROWSER'] = browser;
    return built;
  } catch (error) {
    return sum([built, { ...NOTHING, failed: [String(error)] }]);
  }
});

/** The build with its compact forms, for the tests that install the package. The gate has none of those. */
export const withPackage = prerequisite(() =>
  withBuild(() => check('compact forms', script('tools/package/compact.ts'))),
);
