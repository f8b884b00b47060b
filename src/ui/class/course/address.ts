/** The term and the release of an open course, which come from its address and select the assignments. */
import { AUTO_RELEASE, TERM_MAX, type Course } from '../../../labs/format/course.ts';
import { NEWEST_LABS } from '../../../labs/released/index.ts';
import { courseUrl, lastKey } from '../../catalog/courses.ts';
import { store, stored } from '../../lab-state/lab-records.ts';
import { rememberedTerm, rememberTerm } from '../term.ts';

const releasesKey = (id: string) => `drydock.releases.${id}`;
const storedQuery = (key: string) => new URLSearchParams(stored(key) ?? '');

/**
 * For each term in lowercase, the release with which this browser last opened it, or '' if the link named none.
 */
function releasesOf({ id, term }: Course): URLSearchParams {
  const releases = storedQuery(releasesKey(id));
  const last = storedQuery(lastKey(id));
  // Version 1.1 stored only the last term.
  if (!stored(releasesKey(id)) && last.has('course'))
    releases.set((last.get('term') ?? term).toLowerCase(), last.get('release') ?? '');
  return releases;
}

/**
 * Applies the address's term and release to a course, and remembers them. Without a term in the address or the
 * course, a teacher gets the current one. A student doesn't, because the teacher's link decides.
 */
export function openCourse(written: Course, query: URLSearchParams): Course {
  const isTeacher = query.has('plan');
  const asked = query.get('term')?.trim().slice(0, TERM_MAX) ?? '';
  const term = asked || written.term || (isTeacher && rememberedTerm()?.slice(0, TERM_MAX)) || '';
  const key = term.toLowerCase();
  const releases = releasesOf(written);
  let release = query.get('release') || undefined;
  if (release === AUTO_RELEASE || (!release && isTeacher && !asked)) {
    // Links without a release may already be in use for the course's own term, and in a bookmark without a term.
    const isNew = key !== written.term.toLowerCase() || (release !== undefined && key === '');
    release = (releases.get(key) ?? (isNew ? NEWEST_LABS : '')) || undefined;
  }
  if (isTeacher && term !== '') rememberTerm(term);
  releases.set(key, release ?? '');
  store(releasesKey(written.id), String(releases));
  // A course's own term isn't stored, so that a site's next term replaces it.
  const own = term === written.term ? '' : term;
  store(lastKey(written.id), courseUrl({ id: written.id, term: own, release }));
  return { ...written, term, release };
}
