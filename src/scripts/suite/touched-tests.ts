/**
 * Selection of the unit tests that import a changed file. Tests that run whole nodes, use fuzzing or replay
 * recordings take minutes, so they are left to `npm test` unless the test file itself changed.
 */
import { readModules } from '../module-graph.mjs';

const TEST = /[.]test[.]tsx?$/;
/** A test that imports one of these modules runs complete simulated nodes. */
const WHOLE = new Set([
  'src/sim/node/index.ts',
  'src/sim/node/machine.ts',
  'src/sim/node/programs.ts',
]);
const LONG = /[.]fuzz[.]test[.]ts$|^src\/testing\/oracle\//;

/** A module and everything that it imports. */
function reachOf(start: string, modules: ReturnType<typeof readModules>): string[] {
  const seen = new Set([start]);
  for (const module of seen)
    for (const { runs, to } of modules.get(module) ?? []) if (runs && to) seen.add(to);
  return [...seen];
}

/**
 * Returns the tests to run for the changed files, and the number of slow tests that are also affected but
 * skipped.
 */
export function touchedTests(changed: ReadonlySet<string>): { tests: string[]; left: number } {
  const modules = readModules(['src', 'workers']);
  const tests: string[] = [];
  let left = 0;
  for (const test of modules.keys()) {
    if (!TEST.test(test)) continue;
    const reach = reachOf(test, modules);
    if (!reach.some((module) => changed.has(module))) continue;
    const isLong = LONG.test(test) || reach.some((module) => WHOLE.has(module));
    if (isLong && !changed.has(test)) left++;
    else tests.push(test);
  }
  return { tests, left };
}
