import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../install.ts';
import { NOTHING, playwrightOutcome, slowestFiles, vitestOutcome } from './reports.ts';

test('a browser test that passes only on retry is named', () => {
  const spec = (title: string, status: string) => ({
    file: 'a.spec.ts',
    title,
    tests: [{ status, results: [{ duration: 100 }] }],
  });
  const inner = { specs: [spec('shaky', 'flaky'), spec('broken', 'unexpected')] };
  const suites = [{ specs: [spec('fine', 'expected')], suites: [inner] }];
  expect(playwrightOutcome(JSON.stringify({ stats: { expected: 1, flaky: 1 }, suites }))).toEqual({
    passed: 2,
    failed: ['e2e/a.spec.ts: broken'],
    flaky: ['e2e/a.spec.ts: shaky'],
    times: { 'e2e/a.spec.ts': 300 },
  });
});

test('a test file that fails outside its tests is a failure', () => {
  const failing = { status: 'failed', fullName: 'adds', tags: [] };
  const testResults = [
    { name: join(root, 'a.test.ts'), status: 'failed', assertionResults: [] },
    { name: join(root, 'b.test.ts'), status: 'failed', assertionResults: [failing] },
  ];
  const { failed } = vitestOutcome(JSON.stringify({ numPassedTests: 0, testResults }));
  expect(failed).toEqual(['a.test.ts', 'b.test.ts: adds']);
});

test('a test file that leaves nothing to the gate is a failure', () => {
  const file = (name: string, ...tags: string[][]) => ({
    name: join(root, name),
    status: 'passed',
    assertionResults: tags.map((own) => ({ status: 'passed', tags: own })),
  });
  const testResults = [file('a.test.ts', ['slow'], []), file('b.test.ts', ['slow'], ['slow'])];
  const { failed } = vitestOutcome(JSON.stringify({ numPassedTests: 4, testResults }));
  expect(failed).toEqual(['b.test.ts: every test is slow, but the gate needs one']);
});

test('the ten slowest files are listed, slowest first', () => {
  const times = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`${i}.ts`, i * 1000]));
  const lines = slowestFiles({ ...NOTHING, times });
  expect([lines.length, lines[0], lines.at(-1)]).toEqual([10, '  11 s  11.ts', '   2 s  2.ts']);
});
