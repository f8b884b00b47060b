/** Tests that a teacher's files from 7b020bd7 still give the results in e2e/golden/7b020bd7/class/README.md. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { assignmentAt } from '../../bin/class/command';
import { runGrade } from '../../bin/class/grade';
import { runGrades } from '../../bin/class/grades';
import { partsOf, variantOf } from '../../labs/class';
import { outputOf, scratchFolder } from './commands';
import { goldenPath, readGolden } from './golden';

const pathOf = (...path: string[]) => goldenPath('7b020bd7', 'class', ...path);
const read = (file: string) => readGolden('7b020bd7', 'class', file);
const filesIn = (folder: string) =>
  readdirSync(pathOf(folder))
    .filter((name) => name.endsWith('.json'))
    .map((name) => `${folder}/${name}`);

/** The rows of a CSV file, without the columns that depend on wording or on the working directory. */
function gradesIn(csv: string) {
  const [headings = [], ...rows] = csv
    .trim()
    .split(/\r?\n/)
    .map((line): string[] => line.match(/(?:"[^"]*")+|[^,]+/g)!);
  return rows.map((row) =>
    Object.fromEntries(
      headings.flatMap((heading, i) =>
        /^"(Notes|File)"$/.test(heading) ? [] : [[heading, row[i]]],
      ),
    ),
  );
}

async function grade(files: readonly string[], exitCode = 0) {
  const out = join(scratchFolder(), 'out.csv');
  const output = await outputOf(
    () => runGrade([...files.map((file) => pathOf(file)), '--csv', out]),
    exitCode,
  );
  return { output, csv: readFileSync(out, 'utf8') };
}

test.each([
  ['assignment', /kiosk-qiu.*23980/s],
  ['exam/student', /shop-wzx.*27180/s],
])('the file and the link of %s give Student One the same variant', async (name, variant) => {
  const assignment = await assignmentAt(pathOf(`${name}.json`));
  expect(await assignmentAt(read(`${name}.link.txt`))).toEqual(assignment);
  const [part] = partsOf(assignment, variantOf(assignment, 'Student One'));
  expect(new Map(part!.files).get('lab.md')).toMatch(variant);
});

test.each([
  ['assignment.json', '.'],
  ['assignment-corrected.json', '.'],
  ['exam/teacher.json', 'exam'],
])('%s gives the same grades', async (assignment, folder) => {
  const { csv } = await grade([assignment, ...filesIn(`${folder}/submissions`)]);
  expect(gradesIn(csv)).toMatchObject(gradesIn(read(`${folder}/expected-grades.csv`)));
});

test('a Moodle archive has a copied and a truncated file', async () => {
  const { output, csv } = await grade(['assignment.link.txt', 'moodle-homework.zip'], 1);
  expect(output).toContain('3 graded, 1 refused');
  expect(csv).toMatch(/Same file as Student Three.*Same file as Student One/s);
  expect(gradesIn(csv)).toMatchObject(gradesIn(read('expected-moodle-grades.csv')));
});

test("the students' copy of an exam can't grade", async () => {
  await expect(grade(['exam/student.json', 'exam/submissions/one.json'])).rejects.toThrow(
    /teacher.s/,
  );
});

test.each([
  ['exam/teacher.json', 'exam/three-went-back.json', / 2\/4 /],
  ['week1/short.link.txt', 'week1/wrong-prediction.json', / 1\/6 /],
  ['week1/assignment.json', 'week1/no-prediction.json', / [01]\/6 /],
])('%s grades %s', async (assignment, submission, result) => {
  expect((await grade([assignment, submission])).output).toMatch(result);
});

test('the gradebook has the same totals', async () => {
  const output = await outputOf(() => runGrades([pathOf('gradebook.jsonl')]));
  expect(output).toMatch(/possible.* 13\n.*Fóur.* -\n.*One.* 7\n.*Three.* 6\n.*Two.* 4\.5$/);
});

test.each([
  ['canvas', []],
  ['moodle', ['--column', 'Homework 1=Grade']],
])('the gradebook fills in a %s sheet', async (lms, flags) => {
  const out = join(scratchFolder(), 'out.csv');
  const sheet = pathOf(`sheets/${lms}.csv`);
  await outputOf(() =>
    runGrades([pathOf('gradebook.jsonl'), '--sheet', sheet, '--out', out, ...flags]),
  );
  expect(readFileSync(out, 'utf8')).toBe(read(`sheets/${lms}_filled.csv`));
});
