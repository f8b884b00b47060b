/** The JSON reports of Vitest and Playwright, reduced to counts, names and times. */
import { relative } from 'node:path';
import type { JSONReport, JSONReportSpec, JSONReportSuite } from '@playwright/test/reporter';
import type { JsonTestResults } from 'vitest/node';
import { root } from '../install.ts';

export interface Outcome {
  readonly passed: number;
  readonly failed: readonly string[];
  /** Tests that failed first and passed on retry. They count as passed. */
  readonly flaky: readonly string[];
  /** The milliseconds that each test file took. */
  readonly times: Readonly<Record<string, number>>;
}

export const NOTHING: Outcome = { passed: 0, failed: [], flaky: [], times: {} };

/** Adds up outcomes. A failure that several of them share, such as a failed build, counts once. */
export const sum = (outcomes: readonly Outcome[]): Outcome => ({
  passed: outcomes.reduce((count, { passed }) => count + passed, 0),
  failed: [...new Set(outcomes.flatMap(({ failed }) => failed))],
  flaky: outcomes.flatMap(({ flaky }) => flaky),
  times: Object.fromEntries(outcomes.flatMap(({ times }) => Object.entries(times))),
});

const SLOWEST_SHOWN = 10;

export const slowestFiles = ({ times }: Outcome): string[] =>
  Object.entries(times)
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_SHOWN)
    .map(([file, ms]) => `${(ms / 1000).toFixed(0).padStart(4)} s  ${file}`);

export function vitestOutcome(json: string): Outcome {
  const { numPassedTests, testResults } = JSON.parse(json) as JsonTestResults;
  const failed = testResults.flatMap(({ name, status, assertionResults }) => {
    const file = relative(root, name);
    const own = assertionResults.filter((test) => test.status === 'failed');
    // A test file can fail without any of its tests failing, for example while it is loading.
    if (own.length === 0 && status === 'failed') return [file];
    const names = own.map(({ fullName }) => `${file}: ${fullName}`);
    const slow = assertionResults.filter(({ tags }) => tags.includes('slow'));
    if (slow.length > 0 && slow.length === assertionResults.length)
      names.push(`${file}: every test is slow, but the gate needs one`);
    return names;
  });
  return { ...NOTHING, passed: numPassedTests, failed };
}

const specsIn = (suites: readonly JSONReportSuite[]): JSONReportSpec[] =>
  suites.flatMap(({ specs, suites: inner = [] }) => [...specs, ...specsIn(inner)]);

export function playwrightOutcome(json: string): Outcome {
  const { stats, suites } = JSON.parse(json) as JSONReport;
  const specs = specsIn(suites);
  const namesWith = (status: string) =>
    specs
      .filter(({ tests }) => tests.some((test) => test.status === status))
      .map(({ file, title }) => `e2e/${file}: ${title}`);
  const times: Record<string, number> = {};
  for (const { file, tests } of specs)
    for (const { duration } of tests.flatMap(({ results }) => results.slice(-1)))
      times[`e2e/${file}`] = (times[`e2e/${file}`] ?? 0) + duration;
  return {
    passed: stats.expected + stats.flaky,
    failed: namesWith('unexpected'),
    flaky: namesWith('flaky'),
    times,
  };
}
