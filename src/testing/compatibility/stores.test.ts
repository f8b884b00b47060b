/** Tests that the store labs, grades, lesson and explanation of 4c6615744 give the results in its README. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { assignmentAt } from '../../bin/class/command.ts';
import { runGrade } from '../../bin/class/grade.ts';
import { verifyLabs } from '../../bin/labs/main.ts';
import { explainOn } from '../../bin/serve/why.ts';
import { createHost } from '../../host/create.ts';
import { partsOf } from '../../labs/class/index.ts';
import { outputOf, scratchFolder } from './commands.ts';
import { goldenPath, readGolden } from './golden.ts';

const RELEASE = '4c6615744';
const SLOW = { tags: ['slow'] };
const path = (file: string) => goldenPath(RELEASE, file);

/** Parses a golden JSON file. The values of `loose` keys may have changed. */
const expectedIn = (file: string, ...loose: string[]) =>
  JSON.parse(readGolden(RELEASE, file), (key, value: unknown): unknown => {
    if (key === 'file') return expect.stringContaining(value as string);
    return loose.includes(key) ? expect.anything() : value;
  }) as object;

test('the file and the short link open the same assignment', async () => {
  const assignment = await assignmentAt(path('class/assignment.json'));
  expect(assignment).toMatchObject({ id: 'iv3jmh9gk23g', title: 'Homework 4' });
  expect(await assignmentAt(readGolden(RELEASE, 'class/assignment.link.txt'))).toEqual(assignment);
  expect(partsOf(assignment, '')[0]!.counted).toHaveLength(8);
});

test('a submission gets the same steps from its stored trials', SLOW, async () => {
  const out = join(scratchFolder(), 'out.csv');
  const files = ['class/assignment.json', 'class/submissions/one.json'].map(path);
  expect(await outputOf(() => runGrade([...files, '--csv', out]))).toContain(' 4/8 ');
  const stepsIn = (csv: string) => csv.match(/"(passed|not passed|not started)"/g);
  expect(stepsIn(readFileSync(out, 'utf8'))).toEqual(
    stepsIn(readGolden(RELEASE, 'class/expected-grades.csv')),
  );
});

test('a lab with every store sentence and trial line is verified', SLOW, async () => {
  const output = await outputOf(() => verifyLabs([path('own-lab')], 'labs'));
  expect(output).toMatch(/\n1 proved, 0 failed$/);
});

test('a Hugo lesson gets the same verdicts, without its drafts', SLOW, async () => {
  const args = [path('lesson/week3'), '--type', '--json'];
  const report = await outputOf(() => verifyLabs(args, 'labs'));
  expect(JSON.parse(report.replaceAll('\\\\', '/'))).toMatchObject(
    expectedIn('lesson/verdicts.json', 'text', 'path'),
  );
});

test('an explanation keeps its fields', SLOW, async () => {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  onTestFinished(() => host.stop());
  await host.start();
  await host.exec({ node: 'node1', command: 'docker run -d --name db postgres:17; sleep 5' });
  expect(await explainOn(host, { type: 'container', name: 'db' })).toMatchObject(
    expectedIn('why/explanation.json', 'text', 'rule', 'at'),
  );
});
