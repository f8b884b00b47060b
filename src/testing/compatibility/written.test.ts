/** Tests that the golden files of written answers give the results in their README. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runGrade } from '../../bin/class/grade.ts';
import { readAssignment, studentCopy } from '../../labs/class/index.ts';
import { readLab } from '../../labs/format/read-lab.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { outputOf, scratchFolder } from './commands.ts';
import { goldenPath, readGolden } from './golden.ts';

const pathOf = (file: string) => goldenPath('written-1', file);
const read = (file: string) => readGolden('written-1', file);

function open(text = read('gradebook.jsonl')) {
  const book = new gradebook.Gradebook();
  book.merge(gradebook.readGradebook(text));
  const page = () => gradebook.pagesOf(book, '')[0]!;
  return { book, page, totals: () => page().rows.map(({ points }) => points) };
}

test('the lab opens, and the students’ copy lacks its sample answer', () => {
  expect(readLab('', read('lab.md')).problems).toEqual([]);
  expect(read('teacher.json')).toContain('lasts until');
  expect(read('student.json')).not.toContain('lasts until');
  expect(studentCopy(readAssignment(read('teacher.json')))).toEqual(
    readAssignment(read('student.json')),
  );
});

test('a total is incomplete until the answer has points, and no answer earns 0', () => {
  const { book, page, totals } = open();
  expect(totals()).toEqual([4, undefined, 1]);
  expect(gradebook.lacksIn(book, [page()])).toMatchObject([{ kind: 'written', name: 'Bo' }]);
  const table = gradebook.termTable([page()], gradebook.studentsOf(book, [page()]));
  expect(table).toContainEqual(['Bo', '', '']);
  const states = [0, 4, undefined].map((points) => {
    gradebook.correct(book, page(), page().rows[1]!, 1, points);
    return [page().rows[1]!.cells[1]!.state, totals()[1]];
  });
  expect(states).toEqual([
    ['failed', 1],
    ['passed', 5],
    ['written', undefined],
  ]);
  expect(page().rows.flatMap(({ notes }) => notes)).toEqual([]);
});

test('a question that is worth no points holds no total back', () => {
  const { book, totals } = open();
  book.changeSettings('written1', { points: { 1: 0 } });
  expect(totals()).toEqual([1, 1, 1]);
});

test('the CSV and the feedback have each answer as text', () => {
  const { book, page } = open();
  const csv = gradebook.assignmentCsv(page());
  expect(csv).toContain('"Volumes and why: Explain it (answer)"');
  expect(csv).toContain('the café’s ""orders"" survive.",3,"Say <who> removes it."\r\n');
  expect(csv).toMatch(/"Bo","",2,.*"answered, not graded","",5,.*,"'=HYPERLINK/);
  const pages = gradebook.feedbackPages([page()], gradebook.studentsOf(book, [page()]));
  const [ann, bo] = [...pages.values()];
  expect(ann).toMatch(/Why does a database.*A volume stays.*Say &lt;who&gt;.*3 \/ 4/s);
  expect(ann).not.toContain('lasts until');
  expect(bo).toMatch(/There is no grade yet.*&lt;img src=x/s);
  expect(bo).not.toMatch(/<img|Total points/);
});

test.each(['teacher.json', 'student.json'])(
  'drydock grade with %s gives no total for a written answer',
  { tags: ['slow'] },
  async (assignment) => {
    const files = [assignment, 'ann.json', 'bo.json', 'cy.json'].map(pathOf);
    const output = await outputOf(() => runGrade(files), 1);
    expect(output).toMatch(/Ann +-\/2 +\+ +w\nBo +-\/2 +\+ +w\nCy +1\/2 +\+ +x/);
    expect(output).toContain('Ann (Volumes): a written answer has no points yet.');
    expect(output).toMatch(/\n1 graded, 2 without a total yet, 0 refused$/);
  },
);

test('a changed answer needs points again, and keeps its comment', { tags: ['slow'] }, async () => {
  const file = join(scratchFolder(), 'gradebook.jsonl');
  cpSync(pathOf('gradebook.jsonl'), file);
  const files = ['teacher.json', 'ann-again.json'].map(pathOf);
  await outputOf(() => runGrade([...files, '--book', file]), 1);
  const { book, page, totals } = open(readFileSync(file, 'utf8'));
  expect(totals()).toEqual([undefined, undefined, 1]);
  expect(page().rows[0]).toMatchObject({
    cells: [{}, { state: 'written', written: { text: 'A volume outlives its container.' } }],
    outdated: [{ step: 1, corrected: 3 }],
    correction: { comments: ['', 'Say <who> removes it.'] },
  });
  gradebook.correct(book, page(), page().rows[0]!, 1, 3);
  expect(totals()[0]).toBe(4);
});
