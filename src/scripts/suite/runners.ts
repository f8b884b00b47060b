/** The programs that the test driver runs: checks, Vitest and Playwright. Each gives an `Outcome`. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { runStep, tool } from '../../testing/tools';
import { root } from '../install.mjs';
import { NOTHING, playwrightOutcome, vitestOutcome, type Outcome } from './reports';

type Environment = Readonly<Record<string, string>>;

/** The test runners' latest reports, with the duration of every test, and the record of passed shards. */
export const REPORTS = join(root, '.cache/suite');

/** Arguments for Node that run one of our TypeScript files. */
export const script = (file: string, ...args: readonly string[]): string[] => [
  'src/scripts/run.mjs',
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
  return failedOutside ? { ...outcome, failed: [name] } : outcome;
}

export function vitest(name: string, args: readonly string[], env: Environment): Promise<Outcome> {
  const reporters = ['minimal', 'json', './src/scripts/suite/vitest-progress.ts'];
  const command = tool('vitest', 'run', ...reporters.map((each) => `--reporter=${each}`), ...args);
  const run = (report: string) =>
    runStep(name, [...command, `--outputFile.json=${report}`], { env });
  return reported(name, run, vitestOutcome);
}

export function playwright(name: string, args: readonly string[]): Promise<Outcome> {
  const reporters = '--reporter=./src/scripts/suite/playwright-progress.ts,json';
  const command = tool('playwright', 'test', reporters, `--output=test-results/${name}`, ...args);
  const run = (report: string) =>
    runStep(name, command, { env: { PLAYWRIGHT_JSON_OUTPUT_NAME: report } });
  return reported(name, run, playwrightOutcome);
}
