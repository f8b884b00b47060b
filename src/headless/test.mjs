/**
 * `npm test`: installs what is missing, runs every check and every test, and ends with one line
 * `N passed, N failed` over all runners. `npm run check` (`--fast`) runs the checks, lint on what has changed, and
 * the unit tests that a change touches. Each part has a budget of seconds on two free cores; who is over it is told,
 * not failed. Of the longest tests a share is played, a fixed one (`share.ts`) and of that a third that the commit
 * draws (`turn.ts`).
 */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findBrowser, installPackages, root } from './install.mjs';

const fast = process.argv.includes('--fast');
const STYLED = ['src', 'workers', 'e2e', 'vite.config.ts', 'playwright.config.ts'];
/** Checks use one core each. */
const LANES = 2;
let passed = 0;
let failed = 0;

/** Runs a program; its output is kept back, if others run beside it, until it ends. */
async function run(name, command, args, { env = {}, quiet = false, budget = 40 } = {}) {
  const started = process.hrtime.bigint();
  const child = spawn(command, args, {
    cwd: root,
    stdio: quiet ? ['ignore', 'pipe', 'pipe'] : ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, PATH: `${join(root, 'node_modules/.bin')}:${process.env.PATH}`, ...env },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text) => (output += text));
  const ok = await new Promise((resolve) => {
    child.on('error', (error) => {
      output += `${error.message}\n`;
      resolve(false);
    });
    child.on('close', (code, signal) => {
      if (code !== 0) output += `${name}: exit code ${code ?? signal}\n`;
      resolve(code === 0);
    });
  });
  const seconds = Number((process.hrtime.bigint() - started) / 1_000_000n) / 1000;
  process.stdout.write(output);
  const over = seconds > budget ? `, over its budget of ${budget} s` : '';
  console.log(`-- ${name}: ${ok ? 'ok' : 'FAILED'} (${seconds.toFixed(1)} s${over})`);
  return ok;
}

/** Each check counts as one. */
async function check(name, command, ...args) {
  if (await run(name, command, args, { quiet: true })) passed++;
  else failed++;
}

/** Runs checks, a few at a time, in the order given. */
async function checkAll(checks) {
  const rest = [...checks];
  const lane = async () => {
    for (let next = rest.shift(); next; next = rest.shift()) await check(...next);
  };
  await Promise.all(Array.from({ length: LANES }, lane));
}

/** A test runner counts its tests, out of its JSON report. */
async function tests(name, command, args, report, count, budget, env = {}) {
  rmSync(report, { force: true });
  const ok = await run(name, command, args, { env, budget });
  if (!existsSync(report)) {
    failed++;
    return;
  }
  const [good, bad] = count(JSON.parse(readFileSync(report, 'utf8')));
  rmSync(report);
  passed += good;
  failed += bad;
  if (bad === 0 && (!ok || good === 0)) failed++;
}

/** The long parts of the unit tests, with budgets of a worker's seconds. */
const LONG = [
  ['recordings', /\/oracle\//, 60],
  ['random texts, commands and faults', /[.]fuzz[.]test[.]ts$/, 60],
  ['conversations, saved runs, ready-made failures', /\/headless\/|\/demos[.]test[.]ts$/, 60],
  ['all other unit tests', /./, 240],
];

function tellParts(files) {
  const left = new Set(files);
  for (const [name, pattern, budget] of LONG) {
    const part = [...left].filter((file) => pattern.test(file.name));
    for (const file of part) left.delete(file);
    const seconds = part.reduce((sum, file) => sum + file.endTime - file.startTime, 0) / 1000;
    const over = seconds > budget ? `, over their budget of ${budget} s` : '';
    console.log(`   ${name}: ${seconds.toFixed(1)} s of a worker${over}`);
  }
}

/** Tests that failed, and files that failed outside their tests. */
function countUnit({ numPassedTests, numFailedTests, testResults }) {
  if (!fast) tellParts(testResults);
  const broken = testResults.filter(
    ({ status, assertionResults }) =>
      status === 'failed' && !assertionResults.some((test) => test.status === 'failed'),
  );
  return [numPassedTests, numFailedTests + broken.length];
}

/** All of them, or those in the files named. */
async function unitTests(budget, files = []) {
  const report = join(tmpdir(), `drydock-unit-${process.pid}.json`);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const args = ['run', ...reporters, ...files];
  // Building them all pays only where all are run (build/built-tests.ts).
  const env = files.length === 0 ? { DRYDOCK_BUILT: '1' } : {};
  await tests('unit tests', 'vitest', args, report, countUnit, budget, env);
}

/** Which third of the longest tests is played. */
function turn() {
  const { DRYDOCK_TURN: asked, DRYDOCK_SHARE: share } = process.env;
  if (asked !== undefined || share === 'all') return asked;
  const { stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' });
  return String((parseInt(stdout?.slice(0, 8) || '0', 16) || 0) % 3);
}

/** A check of one part's types. More threads would each check what the parts have in common. */
const types = (name, part) => [name, 'tsc', '--singleThreaded', '-p', `src/tsconfig.${part}.json`];

/** All files, or for `--fast` the changed ones, unless the rules are among them. */
async function filesToLint() {
  if (!fast) return STYLED;
  const changed = [...(await import('./touched-tests.mjs')).changedFiles()];
  if (changed.some((file) => ['.oxlintrc.json', 'package-lock.json'].includes(file))) return STYLED;
  const isStyled = (file) => STYLED.includes(file.split('/')[0]) && /[.](tsx?|m?js)$/.test(file);
  // One that is always there: the linter fails where it is left with none.
  return ['vite.config.ts', ...changed.filter((f) => isStyled(f) && existsSync(join(root, f)))];
}

installPackages();
await check('generated files', 'tsx', 'src/headless/generate/all.ts');
await checkAll([
  ['lint', 'oxlint', '--type-aware', '--quiet', ...(await filesToLint())],
  types('types, node', 'node'),
  types('types, browser', 'browser'),
  ['dead code', 'knip', '--no-progress'],
  types('types, pure part', 'pure'),
  ['import rule', process.execPath, 'src/headless/import-rule.mjs'],
  ['format', 'oxfmt', '--check', ...STYLED],
]);
if (fast) {
  const { touchedTests } = await import('./touched-tests.mjs');
  const { tests: touched, left } = touchedTests();
  if (touched.length > 0) await unitTests(60, touched);
  if (left > 0) console.log(`${left} longer test files of what changed are left to npm test`);
} else {
  const drawn = turn();
  if (drawn !== undefined) {
    process.env.DRYDOCK_TURN = drawn;
    console.log(`of the longest tests, this is DRYDOCK_TURN=${drawn}; DRYDOCK_SHARE=all plays all`);
  }
  await unitTests(260);
  const browser = await findBrowser();
  await check('production build', 'npm', 'run', 'package');
  await check('size of the first load', process.execPath, 'src/headless/size.mjs');
  const pageReport = join(tmpdir(), `drydock-e2e-${process.pid}.json`);
  await tests(
    'browser tests',
    'playwright',
    ['test', '--reporter=list,json'],
    pageReport,
    ({ stats }) => [stats.expected + stats.flaky, stats.unexpected],
    240,
    {
      ...(browser ? { DRYDOCK_BROWSER: browser } : {}),
      PLAYWRIGHT_JSON_OUTPUT_NAME: pageReport,
    },
  );
}
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
