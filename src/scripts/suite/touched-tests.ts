/**
 * The unit tests that import a changed file. Those that run whole nodes, fuzz or replay recordings take
 * minutes and are left to `npm test`, unless they changed themselves.
 */
import { readModules } from '../module-graph.mjs';

const TEST = /[.]test[.]tsx?$/;
/** A test that imports one of these runs whole nodes. */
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

/** The tests to run, and how many longer ones the change also touches. */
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
