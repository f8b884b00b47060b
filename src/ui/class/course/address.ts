/** The addresses of a course's pages. Each carries the term and the release, which select the assignments. */
import type { Course } from '../../../labs/course';

/** `plan` is a week's ID for its plan, '' for the teacher's overview, and undefined for the students' page. */
export function courseUrl(
  { id, term, release }: Pick<Course, 'id' | 'term' | 'release'>,
  plan?: string,
): string {
  const query = new URLSearchParams({ course: id, ...(term !== '' && { term }) });
  if (release) query.set('release', release);
  if (plan !== undefined) query.set('plan', plan);
  return `?${query}`.replace(/=$/, '');
}
