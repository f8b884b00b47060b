/** Tests that the store, labs, grades and site record of 1cfe2aefe give the results in its README. */
import { cpSync, existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runBreak } from '../../bin/break/main.ts';
import { assignmentAt } from '../../bin/class/command.ts';
import { runGrade } from '../../bin/class/grade.ts';
import { runGrades } from '../../bin/class/grades.ts';
import { verifyLabs } from '../../bin/labs/main.ts';
import { planUpdate } from '../../bin/site-folder/update.ts';
import { partsOf, studentCopy, variantOf } from '../../labs/class/index.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { inlinePool } from '../stack-trials.ts';
import { outputOf, scratchFolder } from './commands.ts';
import { goldenPath, readGolden } from './golden.ts';

const RELEASE = '1cfe2aefe';
const SLOW = { tags: ['slow'] };
const SAMPLE_ANSWER = 'A volume outlives the container.';
const path = (file: string) => goldenPath(RELEASE, file);
const read = (file: string) => readGolden(RELEASE, file);

test('a store gets the same verdict, with the same fields', SLOW, async () => {
  const args = [path('sources/store'), '-e', 'PEERS={peers}', '--json', '--save', scratchFolder()];
  const [now, then] = [
    await outputOf(() => runBreak(args, inlinePool()), 1),
    read('05-break-folder/break.json'),
  ].map((json) => (JSON.parse(json) as { stores: Record<string, unknown>[] }).stores[0]!);
  expect(now).toMatchObject({ verdict: then!.verdict, kind: then!.kind });
  expect(Object.keys(now!)).toEqual(expect.arrayContaining(Object.keys(then!)));
});

test('labs with an open question and the new trial lines are verified', SLOW, async () => {
  const output = await outputOf(() => verifyLabs([path('own-lab')], 'labs'));
  expect(output).toContain('“Synced notes” starts as a ready-made swarm');
  expect(output).toMatch(/\n2 proved, 0 failed$/);
});

test('the assignment opens, and only the teacher’s copy has the sample answer', async () => {
  const teacher = await assignmentAt(path('class/teacher.json'));
  const student = await assignmentAt(path('class/student.json'));
  expect(teacher).toMatchObject({ id: 'xxotr01260kh', title: 'Homework 5' });
  expect(await assignmentAt(read('class/assignment.link.txt'))).toEqual(student);
  expect(studentCopy(teacher)).toEqual(student);
  expect(JSON.stringify(teacher)).toContain(SAMPLE_ANSWER);
  expect(JSON.stringify(student)).not.toContain(SAMPLE_ANSWER);
  const [part] = partsOf(student, variantOf(student, 'Student A'));
  expect(part!.lab.steps[0]!.checks).toMatchObject([
    { sentence: 'volume pantry-unt exists on node1' },
  ]);
});

test('a submission passes its first step, and its answer waits for points', SLOW, async () => {
  const files = ['class/teacher.json', 'class/submissions/a.json'].map(path);
  expect(await outputOf(() => runGrade(files), 1)).toMatch(/Student A +-\/2 +\+ +w/);
});

test('the gradebook gives the same points, answer and comment', async () => {
  const folder = scratchFolder();
  const args = [path('class/gradebook.jsonl'), '--feedback', folder];
  expect(await outputOf(() => runGrades(args))).toMatch(/Student A +1\.5/);
  const feedback = readFileSync(join(folder, readdirSync(folder)[0]!), 'utf8');
  const [answer] = /<blockquote>.*?<\/blockquote>/s.exec(read('class/expected-feedback.html'))!;
  for (const text of [answer, '1.5 of 2', 'Say what happens to the writable layer.'])
    expect(feedback).toContain(text);

  const book = new gradebook.Gradebook();
  book.merge(gradebook.readGradebook(read('class/gradebook.jsonl')));
  const csv = gradebook.assignmentCsv(gradebook.pagesOf(book, book.termOf(book.latest?.id))[0]!);
  const [written] = /"'=It outlives.*layer\."/s.exec(read('class/expected-grades.csv'))!;
  for (const text of [written, '"passed","partial credit",1.5,2']) expect(csv).toContain(text);
  expect(feedback + csv).not.toContain(SAMPLE_ANSWER);
});

test('a folder with the record is taken for a site, and updated', () => {
  const site = scratchFolder();
  cpSync(path('site'), site, { recursive: true });
  planUpdate(site, new Map([['index.html', 'new']]))();
  expect(existsSync(join(site, 'index.html'))).toBe(true);
});
