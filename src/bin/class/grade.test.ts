/** `drydock grade` and `drydock grades` with students who hand in twice. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { onCurrentBuild, parseRun, serializeRun } from '../../host/index.ts';
import { writeAssignment, writeSubmission, type SubmittedPart } from '../../labs/class/index.ts';
import { WEEK1 } from '../../testing/class/invented-book.ts';
import { doAssignment } from '../../testing/class/scripted-student.ts';
import { outputOf, scratchFolder } from '../../testing/compatibility/commands.ts';
import { goldenPath } from '../../testing/compatibility/golden.ts';
import { runGrade } from './grade.ts';
import { runGrades } from './grades.ts';

/** The work as it was when the student opened the second step. */
function afterFirstStep({ run: text, lines, steps }: SubmittedPart): SubmittedPart {
  const run = parseRun(text)!;
  const until = steps[1]!.startedAt;
  const inputs = run.inputs.filter(({ at }) => at < until);
  const cut = serializeRun({ ...run, inputs, until, marks: [] });
  return { run: onCurrentBuild(cut), lines: lines.slice(0, 1), steps: { 0: steps[0]! } };
}

test('a continued run counts, and a namesake’s is named', { tags: ['slow'] }, async () => {
  const folder = scratchFolder();
  const save = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const fileOf = (part: SubmittedPart, day: number) =>
    save(`${day}.json`, writeSubmission(WEEK1, 'Ann', [part], new Date(2027, 0, day)));
  const assignment = save('assignment.json', writeAssignment(WEEK1));
  const grade = (file: string, exitCode = 0) =>
    outputOf(() => runGrade([assignment, file, '--book', join(folder, 'book.jsonl')]), exitCode);
  const [own] = await doAssignment(WEEK1, 'Ann', { minutes: 1, keyUs: 100_000 });
  const [other] = await doAssignment(WEEK1, 'Ann', { keyUs: 70_000 });

  expect(await grade(fileOf(afterFirstStep(own!), 1))).toMatch(/^Ann +1\/3/m);
  expect(await grade(fileOf(own!, 2))).toMatch(/Ann +3\/3.*latest of 2 submissions.*\n1 graded/s);
  expect(await grade(fileOf(other!, 3), 1)).toMatch(
    /No total:\n {2}Ann \(Week 1\): several submissions have this name/,
  );
});

test('a gradebook of format 3 opens whole, and the students without a total are named', async () => {
  const [log, errors] = (['log', 'error'] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation(() => undefined),
  );
  onTestFinished(() => void vi.restoreAllMocks());
  await runGrades([goldenPath('samples', 'gradebook-3.jsonl')]);
  const lines = String(log!.mock.calls).split('\n').slice(1);
  expect(lines.map((line) => line.split(/ {2,}/).slice(0, 2).join('|'))).toEqual([
    'Points possible|6',
    'Ann|5.5',
    'Bo|-',
    'Cy|1',
    'Di|-',
    'Ed A|1',
    'Ed B|5',
    'Flo|2',
  ]);
  expect(String(errors!.mock.calls)).toMatch(
    /^No total:\n {2}Bo \(Week 1\): a result has changed.*\n {2}Di \(Week 1\): several/,
  );
});
