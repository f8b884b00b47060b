/** `npm test`: runs the steps that docs/develop/testing.md describes, and adds up their counts. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import type { JsonTestResults } from 'vitest/node';
import { findBrowser } from './find-browser.ts';
import { root } from './install.ts';
import { runStep, tool } from './run-tool.ts';
import { skippedTests } from './unit-tests/platforms.ts';
import { otherTests, quickTests } from './unit-tests/quick.ts';
import { parseCommandLine, reportCounts } from './usage.ts';

const USAGE = `Usage:  npm test -- [OPTIONS]

Run the quick tests, which need no browser

Options:
  --full         Run the gate: static checks, unit tests, commands and browser journeys
  --all          Run every test that needs no root
  --step NAME    Run only static, quick, commands, browser or unit (can be repeated)
  --shard I/N    Run only the Ith of N parts of each step's tests
  --keep-going   Don't stop at a failed step, or after five failed tests (--all never stops)`;

const { values } = parseCommandLine(USAGE, {
  options: {
    full: { type: 'boolean' },
    all: { type: 'boolean' },
    step: { type: 'string', multiple: true },
    shard: { type: 'string', default: '1/1' },
    'keep-going': { type: 'boolean' },
  },
});
const keepsGoing = values.all || values['keep-going'];
const maxFailures = keepsGoing ? 0 : 5;

let passed = 0;
const failed: string[] = [];
const flaky: string[] = [];

/** Runs a program that counts as one test. */
async function check(name: string, args: readonly string[]): Promise<boolean> {
  const isOk = await runStep(name, args, { isQuiet: true });
  if (isOk) passed++;
  else failed.push(name);
  return isOk;
}

/** Runs a test runner, and counts the tests in its JSON report. */
async function runTests<Report>(
  name: string,
  command: (file: string) => Parameters<typeof runStep>,
  count: (report: Report) => void,
): Promise<void> {
  const file = join(root, `.cache/test-reports/${name}.json`);
  mkdirSync(join(file, '..'), { recursive: true });
  rmSync(file, { force: true });
  const before = { passed, failed: failed.length };
  const isOk = await runStep(...command(file));
  if (existsSync(file)) count(JSON.parse(readFileSync(file, 'utf8')) as Report);
  // A runner can also fail outside its tests, or find none.
  if (failed.length === before.failed && (!isOk || passed === before.passed)) failed.push(name);
}

function countVitest({ numPassedTests, testResults }: JsonTestResults): void {
  passed += numPassedTests;
  for (const { name, status, assertionResults: tests } of testResults) {
    const file = relative(root, name);
    const own = tests.filter((test) => test.status === 'failed');
    failed.push(...own.map(({ fullName }) => `${file}: ${fullName}`));
    if (own.length === 0 && status === 'failed') failed.push(file);
    else if (tests.length > 0 && tests.every(({ tags }) => tags.includes('slow')))
      failed.push(`${file}: every test is slow, but the gate needs one`);
  }
}

function countPlaywright({
  specs = [],
  suites = [],
}: Partial<JSONReportSuite> | (JSONReport & { specs?: never })): void {
  for (const { file, title, tests } of specs)
    for (const { status } of tests) {
      if (status === 'expected' || status === 'flaky') passed++;
      if (status === 'flaky') flaky.push(`e2e/${file}: ${title}`);
      if (status === 'unexpected') failed.push(`e2e/${file}: ${title}`);
    }
  suites.forEach(countPlaywright);
}

/** `DRYDOCK_RUN` lets the steps share one build of the unit tests. */
const env = { DRYDOCK_CASES: values.all ? 'all' : 'gate', DRYDOCK_RUN: crypto.randomUUID() };

function vitest(name: string, args: readonly string[]): Promise<void> {
  const flags = [
    ...'run --configLoader=native --reporter=dot --reporter=json --silent=passed-only'.split(' '),
    ...(values.all ? [] : ['--tagsFilter=!slow']),
    `--shard=${values.shard}`,
    `--bail=${maxFailures}`,
  ];
  const command = (file: string) => tool('vitest', ...flags, `--outputFile.json=${file}`, ...args);
  return runTests(name, (file) => [name, command(file), { env }], countVitest);
}

function playwright(name: string): Promise<void> {
  const command = tool(
    'playwright',
    'test',
    '--reporter=dot,json',
    ...(values.all ? [] : ['--project=journeys']),
    `--shard=${values.shard}`,
    `--max-failures=${maxFailures}`,
  );
  return runTests(
    name,
    (file) => [name, command, { env: { PLAYWRIGHT_JSON_OUTPUT_NAME: file } }],
    countPlaywright,
  );
}

/** Makes something that tests need, once. It counts only if it fails. */
function prerequisite(name: string, ...args: readonly string[]): () => Promise<boolean> {
  let made: Promise<boolean> | undefined;
  const make = async () => {
    const isOk = await runStep(name, args, { isQuiet: true });
    if (!isOk) failed.push(name);
    return isOk;
  };
  return () => (made ??= make());
}

const hasPacks = prerequisite('packs', 'tools/generate/all.ts');
/** Only the slow tests install the package, which needs its compact forms. */
const plain = values.all ? [] : ['--plain'];
const hasBuild = prerequisite('production build', 'tools/package/build.ts', ...plain);

let search: Promise<string | undefined> | undefined;
const browserPath = () =>
  (search ??= findBrowser().catch((error) => void failed.push(String(error))));

async function hasPage(): Promise<boolean> {
  if (!(await hasPacks()) || !(await hasBuild())) return false;
  process.env['DRYDOCK_DIST'] = join(root, 'dist');
  const browser = await browserPath();
  if (browser !== undefined) process.env['DRYDOCK_BROWSER'] = browser;
  return true;
}

/** The cheapest come first. */
const STEPS: Readonly<Record<string, () => Promise<unknown>>> = {
  async static() {
    // The linter works out every file's types anyway, and reports the compiler's errors too.
    const lint = check('lint and types', tool('oxlint', '--type-check', '--quiet'));
    await check('dead code', tool('knip', '--no-progress'));
    await check('import rule', ['tools/check-imports.ts']);
    await check('untranslated text', ['tools/check-messages.ts']);
    await check('format', tool('oxfmt', '--check'));
    await lint;
  },
  quick: () => vitest('quick', quickTests()),
  async commands() {
    if (!(await hasPage())) return;
    await check('download sizes', ['tools/check-sizes.ts']);
    await vitest('commands', ['--config=e2e/commands/vitest.config.ts']);
  },
  browser: async () => (await hasPage()) && playwright('browser'),
  unit: async () => (await hasPacks()) && vitest('unit', otherTests()),
};

const isWhole = values.full || values.all;
const names = values.step ?? (isWhole ? Object.keys(STEPS) : ['quick']);
const unknown = names.find((name) => !Object.hasOwn(STEPS, name));
if (unknown !== undefined) {
  console.error(`no such step: ${unknown}\n\n${USAGE}`);
  process.exit(2);
}
// Making the packs and installing a browser each leave a core idle, so they start beside the static checks.
if (isWhole && !values.step) void Promise.all([hasPacks(), browserPath()]);
for (const name of names) if (keepsGoing || failed.length === 0) await STEPS[name]!();

if (!isWhole && !values.step)
  console.log('\nFor static checks, every lab and the browser tests, run: npm test -- --full');
for (const { reason } of skippedTests()) console.log(`Skipped on this system: ${reason}`);
if (flaky.length > 0)
  console.log(['\nPassed only on retry, and must be fixed:', ...flaky].join('\n  '));
if (failed.length > 0) console.log(['\nFailed:', ...failed].join('\n  '));
process.exitCode = reportCounts(passed, failed.length);
