/** Grading a course's exam, of which the site has only the students' copy. */
import { expect, test } from 'vitest';
import '../../../testing/dom.ts';
import {
  courseAssignmentId,
  studentCopy,
  writeAssignment,
  writeSubmission,
} from '../../../labs/class/index.ts';
import type { Assignment } from '../../../labs/class/index.ts';
import { examOf, SMALL_EXAM } from '../../../testing/class/small-exam.ts';
import { setAssignment, useTeach } from '../teacher/teach-store.ts';
import { addFiles, openGradebook } from './add-files.ts';
import { book } from './book-store.ts';

const idIn = (term: string) => courseAssignmentId({ id: 'docker', term }, 'final');
const COPY: Assignment = {
  ...examOf(SMALL_EXAM, [0, 1]),
  id: idIn(''),
  course: { id: 'docker', title: 'Docker' },
  everyTermOf: 'final',
};
const examIn = (term: string) => ({ ...studentCopy(COPY), id: idIn(term), term });
const fileOf = (copy: Assignment) => new File([writeAssignment(copy)], 'exam.teacher-only.json');
const shown = () => useTeach.getState().assignment;

test('the teacher’s copy takes the term of the open exam, or of the submissions', async () => {
  setAssignment(examIn('Fall'));
  openGradebook();
  await addFiles([fileOf(COPY)]);
  expect(shown()).toMatchObject({ exam: 'teacher', id: idIn('Fall'), term: 'Fall' });
  await addFiles([fileOf({ ...COPY, revision: 1 })]);
  expect(shown()).toMatchObject({ id: idIn('Fall'), revision: 1 });

  const work = writeSubmission(examIn('Spring'), 'Ann', [null], new Date(0));
  await addFiles([new File([work], 'ann.json'), fileOf(COPY)]);
  expect(shown()).toMatchObject({ exam: 'teacher', id: idIn('Spring') });
  expect(
    book.assignments().map(({ id }) => [book.termOf(id), book.all('upload', id).length]),
  ).toEqual([
    ['Fall', 0],
    ['Spring', 1],
  ]);
});
