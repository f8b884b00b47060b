/** The addresses of a course's pages. Each carries the term and the release, which select the assignments. */
import { TERM_MAX, type Course } from '../../../labs/course';
import { store, stored } from '../../lesson/lab-records';
import { rememberedTerm, rememberTerm } from '../term';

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

type Edition = Pick<Course, 'term' | 'release'>;
const keyOf = (id: string) => `drydock.course.${id}`;

/** The term and release with which this browser last opened a course. */
export function lastOpened(id: string): Edition {
  const query = new URLSearchParams(stored(keyOf(id)) ?? '');
  return { term: query.get('term') ?? '', release: query.get('release') ?? undefined };
}

/**
 * Applies the address's term and release to a course, and remembers them. Without a term in the address or the
 * course, a teacher gets the current one. A student doesn't, because the teacher's link decides.
 */
export function openCourse(written: Course, query: URLSearchParams): Course {
  const isTeacher = query.has('plan');
  const asked = query.get('term')?.trim().slice(0, TERM_MAX) ?? '';
  const term = asked || written.term || (isTeacher && rememberedTerm()?.slice(0, TERM_MAX)) || '';
  const release = query.get('release') || undefined;
  if (isTeacher && term !== '') rememberTerm(term);
  // A course's own term isn't stored, so that a site's next term replaces it.
  const own = term === written.term ? '' : term;
  store(keyOf(written.id), courseUrl({ id: written.id, term: own, release }));
  return { ...written, term, release };
}
