import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../install.mjs';
import { playwrightOutcome, vitestOutcome } from './reports';

test('a browser test that passes only on retry is named', () => {
  const spec = (title: string, status: string) => ({
    file: 'a.spec.ts',
    title,
    tests: [{ status, results: [{ duration: 100 }] }],
  });
  const inner = { specs: [spec('shaky', 'flaky'), spec('broken', 'unexpected')] };
  const suites = [{ specs: [spec('fine', 'expected')], suites: [inner] }];
  expect(
    playwrightOutcome(
      JSON.stringify({ config: { workers: 2 }, stats: { expected: 1, flaky: 1 }, suites }),
    ),
  ).toEqual({
    passed: 2,
    failed: ['e2e/a.spec.ts: broken'],
    flaky: ['e2e/a.spec.ts: shaky'],
    times: { 'e2e/a.spec.ts': 150 },
  });
});

test('a test file that fails outside its tests is a failure', () => {
  const failing = { status: 'failed', fullName: 'adds' };
  const testResults = [
    { name: join(root, 'a.test.ts'), status: 'failed', assertionResults: [] },
    { name: join(root, 'b.test.ts'), status: 'failed', assertionResults: [failing] },
  ];
  const { failed } = vitestOutcome(JSON.stringify({ numPassedTests: 0, testResults }));
  expect(failed).toEqual(['a.test.ts', 'b.test.ts: adds']);
});
