/** The site's courses, and the addresses of their pages. An address carries the term and the release. */
import {
  AUTO_RELEASE,
  COURSE_INDEX,
  type Course,
  type CourseEntry,
} from '../../labs/format/course.ts';
import { hasCourses, hasManual } from '../kit/manual/links.ts';
import { stored } from '../lab-state/lab-records.ts';
import { downloadHook, fetchJson } from './download-hook.ts';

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

/** The storage key of the address with which this browser last opened a course. */
export const lastKey = (id: string): string => `drydock.course.${id}`;

const lastTerm = (id: string): string =>
  new URLSearchParams(stored(lastKey(id)) ?? '').get('term') ?? '';

/** The students' page, in the term that has this browser's work. */
export const takeCourseUrl = (id: string): string =>
  courseUrl({ id, term: lastTerm(id), release: AUTO_RELEASE });

const useIndex = downloadHook(() => fetchJson<CourseEntry[]>(COURSE_INDEX));

/** Empty until the list has loaded, and in a SCORM package or the single-file page. */
export const useCourses = (isNeeded: boolean): CourseEntry[] =>
  useIndex(isNeeded && hasManual() && hasCourses()) ?? [];

/** The courses that the site's owner has added. */
export const useOwnCourses = (): CourseEntry[] => useCourses(true).filter(({ isOwn }) => isOwn);
