import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { strToU8 } from 'fflate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { copyForTerm, Intake, readAssignment, studentCopy } from '../../labs/class/index.ts';
import type { Course } from '../../labs/format/course.ts';
import {
  assignmentForWork,
  fileUploads,
  Gradebook,
  replayInto,
} from '../../labs/gradebook/index.ts';
import { doAssignment, handIn } from '../../testing/class/scripted-student.ts';
import { SMALL_EXAM } from '../../testing/class/small-exam.ts';
import { readGolden } from '../../testing/compatibility/golden.ts';
import { assignmentOf } from '../../ui/class/course/assignments.ts';
import { courseFiles } from './read-course.ts';
import { writeTeacherCopies } from './teacher-copies.ts';

const WEEK = '---\nexam: midterm.md\n---\n# Midterm\n\n- Pass.\n';
const QUIZ = SMALL_EXAM.replace(/## Serve a page[^]*(?=## Files)/, '');

function courseWith(exam: string, week = WEEK) {
  const top = mkdtempSync(join(tmpdir(), 'drydock-exam-'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => (log.mockRestore(), rmSync(top, { recursive: true })));
  const root = join(top, 'docker');
  mkdirSync(join(root, '1'), { recursive: true });
  const files = { 'course.md': '# Docker\n', '1/week.md': week, '1/midterm.md': exam };
  for (const [path, text] of Object.entries(files)) writeFileSync(join(root, path), text);
  const publish = async (site = join(top, 'site')) => {
    const published = await courseFiles([root]);
    writeTeacherCopies(published.teacherCopies, site);
    return JSON.parse(published.files.get('courses/docker/course.json') as string) as Course;
  };
  return { publish, copyFile: join(root, '1/midterm.teacher-only.json') };
}

test('one teacher’s copy grades each term and release, and keeps them apart', async () => {
  const { publish, copyFile } = courseWith(SMALL_EXAM);
  const course = await publish();
  expect(JSON.stringify(course)).not.toContain('classified');
  const copy = readAssignment(readFileSync(copyFile, 'utf8'));
  expect(copy.labs[0]!.varies).toMatchObject({ names: ['web'], ports: [8080] });

  const book = new Gradebook();
  for (const [term, release] of [
    ['Fall 2027', '1.4.0'],
    ['Spring 2028', undefined],
  ] as const) {
    const exam = await assignmentOf({
      course: { ...course, term, release },
      week: course.weeks[0]!,
    });
    expect(studentCopy(copyForTerm(copy, exam)!)).toEqual(exam);
    const bytes = strToU8(handIn(exam, 'Ann', await doAssignment(copyForTerm(copy, exam)!, 'Ann')));
    const intake = new Intake();
    await intake.add({ name: 'ann.json', size: bytes.length, read: async () => bytes });
    const { id } = assignmentForWork(book, book.addAssignment(copy), intake.accepted);
    const { accepted } = fileUploads(book, intake, [book.assignment(id)!]);
    await replayInto(book, id, accepted, { workers: 1, host: 'inline', onResult: () => undefined });
    expect(book.all('result', exam.id)).toMatchObject([
      { cells: [{ state: 'passed' }, { state: 'passed' }] },
    ]);
  }
  expect(book.assignments().map(({ id }) => book.termOf(id))).toEqual(['Fall 2027', 'Spring 2028']);
  expect(copyForTerm(copy, { id: 'homework1', term: 'Fall 2027' })).toBeUndefined();
});

test('a stored teacher’s copy still fits the exam that a site gives out', async () => {
  const course = await courseWith(readGolden('samples', 'every-term/midterm.md')).publish();
  const copy = readAssignment(readGolden('samples', 'every-term/midterm.teacher-only.json'));
  const exam = await assignmentOf({ course: { ...course, term: 'Fall' }, week: course.weeks[0]! });
  expect(studentCopy(copyForTerm(copy, exam)!)).toEqual(exam);
});

test('replaces only its own file, and writes none in or beside the site', async () => {
  const { publish, copyFile } = courseWith(QUIZ);
  for (const site of [dirname(copyFile), join(dirname(copyFile), 'site')])
    await expect(publish(site)).rejects.toThrow('in or beside the site');
  expect(existsSync(copyFile)).toBe(false);
  await publish();
  await publish();
  writeFileSync(copyFile, '{"my": "notes"}');
  await expect(publish()).rejects.toThrow('is in the way');
  expect(readFileSync(copyFile, 'utf8')).toBe('{"my": "notes"}');
});

test.each([`${WEEK}\n[The exam](midterm.md)\n`, WEEK.replace('exam:', 'labs: midterm.md\nexam:')])(
  'refuses to publish the exam’s source in another way',
  async (week) => {
    await expect(courseWith(QUIZ, week).publish()).rejects.toThrow(
      "would publish this exam's answers",
    );
  },
);
