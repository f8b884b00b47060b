/** The JSON reports of Vitest and Playwright, reduced to counts and names. */
import { relative } from 'node:path';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import type { JsonTestResults } from 'vitest/node';
import { root } from '../install.mjs';

export interface Outcome {
  readonly passed: number;
  readonly failed: readonly string[];
  /** Tests that failed first and passed on retry. They count as passed. */
  readonly flaky: readonly string[];
}

export const NOTHING: Outcome = { passed: 0, failed: [], flaky: [] };

/** Adds up outcomes. A failure that several of them share, such as a failed build, counts once. */
export const sum = (outcomes: readonly Outcome[]): Outcome => ({
  passed: outcomes.reduce((count, { passed }) => count + passed, 0),
  failed: [...new Set(outcomes.flatMap(({ failed }) => failed))],
  flaky: outcomes.flatMap(({ flaky }) => flaky),
});

export function vitestOutcome(json: string): Outcome {
  const { numPassedTests, testResults } = JSON.parse(json) as JsonTestResults;
  const failed = testResults.flatMap(({ name, status, assertionResults }) => {
    const file = relative(root, name);
    const own = assertionResults.filter((test) => test.status === 'failed');
    // A test file can fail without any of its tests failing, for example while it is loading.
    if (own.length === 0 && status === 'failed') return [file];
    return own.map(({ fullName }) => `${file}: ${fullName}`);
  });
  return { passed: numPassedTests, failed, flaky: [] };
}

function namesIn(suites: readonly JSONReportSuite[], status: string): string[] {
  return suites.flatMap(({ specs, suites: inner = [] }) => [
    ...specs
      .filter(({ tests }) => tests.some((test) => test.status === status))
      .map(({ file, title }) => `e2e/${file}: ${title}`),
    ...namesIn(inner, status),
  ]);
}

export function playwrightOutcome(json: string): Outcome {
  const { stats, suites } = JSON.parse(json) as JSONReport;
  return {
    passed: stats.expected + stats.flaky,
    failed: namesIn(suites, 'unexpected'),
    flaky: namesIn(suites, 'flaky'),
  };
}
