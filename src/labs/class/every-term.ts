/**
 * A course's assignments across terms. Each term has its own IDs. `drydock site` writes the teacher's copy of an
 * exam once for all terms, so that copy takes the ID of the work that it is given.
 */
import { Fingerprint } from '../../lib/base/index.ts';
import { groupBy } from '../../model/index.ts';
import type { Course } from '../format/course.ts';
import { LAB_RELEASES } from '../released/releases.ts';
import type { Assignment } from './assignment.ts';
import type { Accepted } from './intake.ts';

/**
 * The ID of a week's assignment, or of one of its own practice labs. It doesn't depend on the labs' text, so a
 * correction keeps the students' work. A new term or release changes it.
 */
export const courseAssignmentId = (
  { id, term, release = '' }: Pick<Course, 'id' | 'term' | 'release'>,
  week: string,
  practice?: string,
): string =>
  new Fingerprint()
    .text(JSON.stringify([id, term.toLowerCase(), week, practice]) + release)
    .digest();

/** The copy for the term whose assignment has this ID. Undefined if that is another assignment. */
export function copyForTerm(
  copy: Assignment,
  { id, term }: Pick<Assignment, 'id' | 'term'>,
): Assignment | undefined {
  const { course, everyTermOf: week, term: _, ...rest } = copy;
  if (!course || week === undefined) return undefined;
  const isSame = [undefined, ...LAB_RELEASES.map(({ name }) => name)].some(
    (release) => courseAssignmentId({ id: course.id, term: term ?? '', release }, week) === id,
  );
  return isSame ? { ...rest, course, id, ...(term && { term }) } : undefined;
}

/** The copy for the term that most of these files belong to. Any other assignment stays as it is. */
export function copyForWork(copy: Assignment, files: readonly Accepted[]): Assignment {
  const submissions = files.map(({ submission }) => submission);
  const terms = [...groupBy(submissions, ({ assignment }) => assignment)]
    .sort(([, a], [, b]) => b.length - a.length)
    .flatMap(([id, own]) => (id === copy.id ? copy : (copyForTerm(copy, { ...own[0], id }) ?? [])));
  return terms[0] ?? copy;
}
