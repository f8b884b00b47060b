/**
 * The test driver. `npm test` runs the static checks, the short tests and a sample of the long ones
 * (sample.ts); `--full` runs everything, except that it still samples the cases that set
 * `oneInFull`; `--fast` (`npm run check`) runs the checks and the unit tests that a change affects. The last line is
 * `N passed, N failed`.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { findBrowser } from '../../testing/find-browser';
import { root } from '../install.mjs';
import { changedFiles, turnOfCommit, unpushedFiles } from './changes';
import { playwrightOutcome, sampledLines, vitestOutcome, type Outcome } from './reports';
import { isFull } from '../../testing/sample';
import { runStep, tool } from '../../testing/tools';
import { exitOnHelp } from '../../testing/usage';

const USAGE = `Usage:  npm test -- [OPTIONS] [FILE...]

Run the test suite. By default, the slowest tests are sampled.

Options:
  --fast   Run only the quick checks (same as npm run check), on your changes or on FILE...
  --full   Run the full suite`;
const STYLED = ['src', 'workers', 'e2e', 'vite.config.ts', 'playwright.config.ts'];
/** The number of checks that run at the same time. Each check uses one core. */
const LANES = 2;

type Check = readonly [name: string, args: readonly string[]];

const outcomes: Outcome[] = [];
/** The folder for the test runners' reports, and for the files that they exchange with sample.ts. */
let folder = '';

async function check(...[name, args]: Check): Promise<void> {
  const isOk = await runStep(name, args, { isQuiet: true });
  outcomes.push({ passed: Number(isOk), failed: isOk ? [] : [name], flaky: [] });
}

async function tests(
  name: string,
  args: readonly string[],
  read: (json: string) => Outcome,
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const report = join(folder, 'report.json');
  rmSync(report, { force: true });
  const isOk = await runStep(name, args, { env: { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: report } });
  const none = { passed: 0, failed: [], flaky: [] };
  const outcome: Outcome = existsSync(report) ? read(readFileSync(report, 'utf8')) : none;
  const failedOutside = outcome.failed.length === 0 && (!isOk || outcome.passed === 0);
  outcomes.push(failedOutside ? { ...outcome, failed: [name] } : outcome);
}

function vitest(name: string, args: readonly string[], env = {}): Promise<void> {
  const output = `--outputFile.json=${join(folder, 'report.json')}`;
  const reporters = ['minimal', 'json', join(import.meta.dirname, 'vitest-progress.ts')];
  const all = tool(
    'vitest',
    'run',
    ...reporters.map((each) => `--reporter=${each}`),
    output,
    ...args,
  );
  return tests(name, all, vitestOutcome, env);
}

/** Runs the static checks, such as lint and types. `alongside` lists extra jobs to run in parallel with them. */
async function staticChecks(toLint: readonly string[], alongside: Check[] = []): Promise<void> {
  // Run tsc single-threaded: with more threads, each thread would recheck the shared code.
  const types = (part: string) =>
    tool('tsc', '--singleThreaded', '-p', `src/tsconfig.${part}.json`);
  const rest: Check[] = [
    ...alongside,
    ['lint', tool('oxlint', '--type-aware', '--quiet', ...toLint)],
    ['types, node', types('node')],
    ['types, browser', types('browser')],
    ['dead code', tool('knip', '--no-progress')],
    ['types, pure part', types('pure')],
    ['import rule', tool('tsx', 'src/scripts/check-imports.ts')],
    ['untranslated text', tool('tsx', 'src/scripts/check-messages.ts')],
    ['format', tool('oxfmt', '--check', ...STYLED)],
  ];
  await check('generated sources', ['src/scripts/run.mjs']);
  const lane = async () => {
    for (let next = rest.shift(); next; next = rest.shift()) await check(...next);
  };
  await Promise.all(Array.from({ length: LANES }, lane));
  await check('generated files', tool('tsx', 'src/scripts/generate/all.ts'));
}

/** Checks the changed files, or the files in `named` if there are any. */
async function checkChanges(named: readonly string[], alongside: Check[] = []): Promise<void> {
  const wanted = named.length > 0 ? named : unpushedFiles();
  const changed = wanted.length > 0 ? wanted : changedFiles();
  const rulesChanged = changed.some((file) => /^(\.oxlintrc|package-lock)\.json$/.test(file));
  const isStyled = (file: string) =>
    STYLED.includes(file.split('/')[0]!) &&
    /[.](tsx?|m?js)$/.test(file) &&
    existsSync(join(root, file));
  // Always include vite.config.ts, because the linter fails if it is given no files.
  const toLint = rulesChanged ? STYLED : ['vite.config.ts', ...changed.filter(isStyled)];
  await staticChecks(toLint, alongside);
  const { touchedTests } = await import('./touched-tests');
  const { tests: touched, left } = touchedTests(new Set(changed));
  if (touched.length > 0) await vitest('unit tests', touched);
  if (left > 0)
    console.log(
      `Skipping ${left} slow test files affected by this change. Run them with npm test.`,
    );
}

async function runSuite(): Promise<void> {
  const { env } = process;
  const turn = (env['DRYDOCK_TURN'] ??= String(turnOfCommit()));
  env['DRYDOCK_SUITE'] = folder;
  writeFileSync(join(folder, 'changed'), changedFiles().join('\n'));
  writeFileSync(join(folder, 'samples'), '');
  // The full suite also tests `npm run check` and `npm run gen:packs`, by using them. Passing .oxlintrc.json as a
  // changed file makes the linter check every file.
  if (isFull())
    await checkChanges(
      ['.oxlintrc.json', 'src/scripts/suite/reports.ts'],
      [['npm packs', tool('tsx', 'src/scripts/packs/make.ts')]],
    );
  else await staticChecks(STYLED);
  // Bundling the tests pays off only when all of them run (build/built-tests.ts).
  const unitTests = vitest('unit tests', [], { DRYDOCK_BUILT: '1' });
  // Installing a browser mostly waits for the network, so it overlaps with the unit tests.
  const finding = findBrowser();
  // Let the tests finish even if there is no browser.
  await Promise.allSettled([unitTests, finding]);
  const [browser] = await Promise.all([finding, unitTests]);
  if (browser !== undefined) env['DRYDOCK_BROWSER'] = browser;
  await check('production build', ['src/scripts/package/build.mjs']);
  env['DRYDOCK_DIST'] = join(root, 'dist');
  await check('download sizes', tool('tsx', 'src/testing/check-sizes.ts'));
  if (isFull()) await vitest('documented commands', ['--config', 'e2e/commands/vitest.config.ts']);
  await tests(
    'browser tests',
    tool('playwright', 'test', '--reporter=./src/scripts/suite/playwright-progress.ts,json'),
    playwrightOutcome,
  );

  const sampled = sampledLines(readFileSync(join(folder, 'samples'), 'utf8'));
  if (!isFull())
    sampled.push('documented commands, long browser tests, golden data in the browser: none');
  const more = isFull() ? 'DRYDOCK_SHARE=all runs the rest' : 'npm test -- --full runs many more';
  list(`Sampled with DRYDOCK_TURN=${turn} (${more}):`, sampled);
}

function list(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(['', heading, ...lines.map((line) => `  ${line}`)].join('\n'));
}

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      options: { fast: { type: 'boolean' }, full: { type: 'boolean' } },
      allowPositionals: true,
    });
    if (values.fast ? values.full : positionals.length > 0) return undefined;
    const from = process.env['INIT_CWD'] ?? root;
    const files = positionals.map((file) =>
      relative(root, resolve(from, file)).replaceAll(sep, '/'),
    );
    if (!files.every((file) => existsSync(join(root, file)))) return undefined;
    return { mode: values.fast ? 'fast' : values.full ? 'full' : 'plain', files };
  } catch {
    return undefined;
  }
}

async function main(): Promise<number> {
  exitOnHelp(USAGE);
  const { mode, files = [] } = readArguments() ?? {};
  if (mode === undefined) {
    console.error(USAGE);
    return 2;
  }
  if (mode === 'full') process.env['DRYDOCK_FULL'] = '1';
  folder = mkdtempSync(join(tmpdir(), 'drydock-suite-'));
  try {
    await (mode === 'fast' ? checkChanges(files) : runSuite());
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  const failed = outcomes.flatMap((outcome) => outcome.failed);
  list(
    'Passed only on retry, and must be fixed:',
    outcomes.flatMap(({ flaky }) => flaky),
  );
  list('Failed:', failed);
  const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
  console.log(`${passed} passed, ${failed.length} failed`);
  return failed.length === 0 ? 0 : 1;
}

process.exitCode = await main();
