/** `npm run check`: the static checks, and the tests of the given files. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../install.ts';
import { affectedBy } from './affected.ts';
import { withBuild, withPackage, withPacks } from './prerequisites.ts';
import { quickTests } from './quick.ts';
import { sum, type Outcome } from './reports.ts';
import { check, gateTests, playwright, script } from './runners.ts';
import { staticChecks } from './static-checks.ts';

/** Prebuilding the tests (build/built-tests.ts) pays off from this number of files. */
const MANY_FILES = 20;

function runUnitTests(files: readonly string[], changed: readonly string[]): Promise<Outcome> {
  console.log(`Running ${files.length} unit test files ...`);
  const folders = new Set(changed.map((file) => dirname(file)));
  const near = files.filter((file) => folders.has(dirname(file)));
  const far = files.filter((file) => !near.includes(file));
  const isPrebuilt = files.length >= MANY_FILES;
  const run = async () =>
    sum([
      await gateTests('nearby-unit', near, { isPrebuilt, withSlow: true }),
      await gateTests('affected-unit', far, { isPrebuilt }),
    ]);
  const quick = new Set(quickTests());
  return files.every((file) => quick.has(file)) ? run() : withPacks(run);
}

export async function checkFiles(files: readonly string[]): Promise<Outcome> {
  const { unit, browser, labs, transcripts } = affectedBy(files);
  const exists = (path: string) => existsSync(join(root, path));
  const outcomes = [await staticChecks(files)];
  if (unit.length > 0) outcomes.push(await runUnitTests(unit, files));
  for (const lab of labs.filter(exists))
    outcomes.push(await withPacks(() => check(lab, script('src/bin/labs.ts', lab))));
  for (const file of transcripts.filter(exists))
    outcomes.push(
      await withPacks(() => check(file, script('tools/transcript.ts', file, '--check'))),
    );
  const prepared = browser.some((file) => file.includes('e2e/install/')) ? withPackage : withBuild;
  if (browser.some(exists))
    outcomes.push(await prepared(() => playwright('affected-browser', browser)));
  return sum(outcomes);
}
