/** The programs that the test driver runs: checks, Vitest and Playwright. Each gives an `Outcome`. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { runStep, tool } from '../run-tool.ts';
import { root } from '../install.ts';
import { NOTHING, playwrightOutcome, vitestOutcome, type Outcome } from './reports.ts';

type Environment = Readonly<Record<string, string>>;

/** The test runners' latest reports, with the duration of every test. */
const REPORTS = join(root, '.cache/suite');
/** The record of how each shard went. */
export const RECORD = join(REPORTS, 'shards.json');

/** Identifies this run of the driver (build/built-tests.ts). */
const RUN = crypto.randomUUID();

/** Arguments for Node that run one of our TypeScript files. */
export const script = (file: string, ...args: readonly string[]): string[] => [
  '-r',
  './tools/setup.cjs',
  file,
  ...args,
];

/** Runs a program that counts as one test. */
export async function check(name: string, args: readonly string[]): Promise<Outcome> {
  const isOk = await runStep(name, args, { isQuiet: true });
  return { ...NOTHING, passed: Number(isOk), failed: isOk ? [] : [name] };
}

async function reported(
  name: string,
  run: (report: string) => Promise<boolean>,
  read: (json: string) => Outcome,
): Promise<Outcome> {
  const report = join(REPORTS, `${name}.json`);
  mkdirSync(REPORTS, { recursive: true });
  rmSync(report, { force: true });
  const isOk = await run(report);
  const outcome = existsSync(report) ? read(readFileSync(report, 'utf8')) : NOTHING;
  const failedOutside = outcome.failed.length === 0 && (!isOk || outcome.passed === 0);
  return { ...outcome, ...(failedOutside && { failed: [name] }) };
}

const limit = (flag: string, value: number) => (value === Infinity ? [] : [`--${flag}=${value}`]);

export function vitest(
  name: string,
  args: readonly string[],
  { env, maxFailures = Infinity }: { readonly env: Environment; readonly maxFailures?: number },
): Promise<Outcome> {
  const reporters = ['minimal', 'json', './tools/suite/vitest-progress.ts'];
  const flags = [...reporters.map((each) => `--reporter=${each}`), ...limit('bail', maxFailures)];
  const times = join(REPORTS, `${name}.times.json`);
  const run = (report: string) =>
    runStep(
      name,
      tool(
        'vitest',
        'run',
        '--configLoader',
        'native',
        ...flags,
        `--outputFile.json=${report}`,
        ...args,
      ),
      {
        env: { ...env, DRYDOCK_TIMES: times, DRYDOCK_RUN: RUN },
      },
    );
  return reported(name, run, (json) => ({
    ...vitestOutcome(json),
    times: JSON.parse(readFileSync(times, 'utf8')) as Outcome['times'],
  }));
}

const WITHOUT_SLOW = '--tagsFilter=!slow';

/** Runs the gate's part of these unit test files. `withSlow` adds the tests that are tagged as slow. */
export function gateTests(
  name: string,
  files: readonly string[],
  { maxFailures = Infinity, withSlow = false, isPrebuilt = true } = {},
): Promise<Outcome> {
  // Given no files, Vitest would run all of them.
  if (files.length === 0) return Promise.resolve(NOTHING);
  const env = { DRYDOCK_CASES: 'gate', ...(isPrebuilt && { DRYDOCK_BUILT: '1' }) };
  return vitest(name, withSlow ? files : [WITHOUT_SLOW, ...files], { env, maxFailures });
}

export function commandTests(name: string, cases: 'gate' | 'all', maxFailures = Infinity) {
  const args = [
    '--config=e2e/commands/vitest.config.ts',
    ...(cases === 'gate' ? [WITHOUT_SLOW] : []),
  ];
  return vitest(name, args, { env: { DRYDOCK_CASES: cases }, maxFailures });
}

export function playwright(
  name: string,
  args: readonly string[],
  maxFailures = Infinity,
): Promise<Outcome> {
  const reporters = '--reporter=./tools/suite/playwright-progress.ts,json';
  const command = tool(
    'playwright',
    'test',
    reporters,
    `--output=test-results/${name}`,
    ...limit('max-failures', maxFailures),
    ...args,
  );
  const run = (report: string) =>
    runStep(name, command, { env: { PLAYWRIGHT_JSON_OUTPUT_NAME: report } });
  return reported(name, run, playwrightOutcome);
}
