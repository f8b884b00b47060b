/**
 * The unit tests that a change touches: what differs from the branch that it began on, or else the last commit,
 * and all tests that import any of that. Those that run whole machines, random ones and recordings take
 * minutes and are left to `npm test`, unless they were changed themselves.
 */
import { execFileSync } from 'node:child_process';
import { root } from './install.mjs';
import { readModules } from './module-graph.mjs';

const TEST = /[.]test[.]tsx?$/;
/** Whoever imports these runs whole machines. */
const WHOLE = new Set(['src/node/index.ts', 'src/node/machine.ts', 'src/node/programs.ts']);
const LONG = /[.]fuzz[.]test[.]ts$|^src\/headless\/oracle\//;

function git(...args) {
  try {
    const output = execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
    return output.split('\n').filter(Boolean);
  } catch {
    return [];
  }
}

export function changedFiles() {
  const added = git('ls-files', '--others', '--exclude-standard');
  const since = (commit) => [...git('diff', '--name-only', commit), ...added];
  const [begin = 'HEAD'] = git('merge-base', 'HEAD', '@{upstream}');
  const found = since(begin);
  return new Set(found.length > 0 ? found : since('HEAD~1'));
}

/** All that a module reaches, itself too. */
function reachOf(start, modules) {
  const seen = new Set([start]);
  for (const module of seen)
    for (const { runs, to } of modules.get(module) ?? []) if (runs && to) seen.add(to);
  return seen;
}

/** The tests to run, and how many longer ones the change touches too. */
export function touchedTests() {
  const changed = changedFiles();
  const modules = readModules(['src', 'workers']);
  const tests = [];
  let left = 0;
  for (const test of modules.keys()) {
    if (!TEST.test(test)) continue;
    const reach = reachOf(test, modules);
    if (![...reach].some((module) => changed.has(module))) continue;
    const isLong = LONG.test(test) || [...reach].some((module) => WHOLE.has(module));
    if (isLong && !changed.has(test)) left++;
    else tests.push(test);
  }
  return { tests, left };
}
