/** The JSON reports of Vitest and Playwright, reduced to counts and names. */
import { relative } from 'node:path';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import type { JsonTestResults } from 'vitest/node';
import { root } from '../install.mjs';
import type { SampleRecord } from '../../testing/sample';

export interface Outcome {
  readonly passed: number;
  readonly failed: readonly string[];
  /** Tests that failed first and passed on retry. They count as passed. */
  readonly flaky: readonly string[];
}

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

/**
 * Returns one line for each test group that ran only some of its cases. Duplicate records, written by workers
 * that load the same test file, are dropped.
 */
export function sampledLines(records: string): string[] {
  return [...new Set(records.split('\n').filter(Boolean))]
    .map((line) => JSON.parse(line) as SampleRecord)
    .filter(({ played, of }) => played < of)
    .map(({ group, played, of }) => `${group}: ${played} of ${of}`)
    .sort();
}
