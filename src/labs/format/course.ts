/**
 * A course as the site serves it. `bin/course` makes one from a folder of Markdown (docs/reference/courses.md).
 */

export const COURSES = 'courses';
/** Lists the site's courses. `drydock site` adds to it after the build. */
export const COURSE_INDEX = `${COURSES}/index.json`;
/** The built-in courses, which every site has. Their solutions are public. */
export const SAMPLE_COURSES = ['orchestration', 'workshop'];
export const COURSE_ID = /^[\w-]{1,60}$/;
export const TERM_MAX = 60;
/**
 * As the release in an address, it lets the browser choose: the one that the term has, or the
 * newest for a new term.
 */
export const AUTO_RELEASE = 'auto';
export const courseFile = (id: string): string => `${COURSES}/${id}/course.json`;

export interface CourseLab {
  /** A built-in lab's ID, or the name of a lab in the week's folder. */
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  /** The files of a lab that isn't built in. */
  readonly files?: readonly (readonly [path: string, text: string])[];
}

export interface PlanSection {
  readonly title: string;
  /** Undefined for a section that isn't part of the schedule, such as the preparation. */
  readonly minutes: number | undefined;
  readonly markdown: string;
}

export interface Week {
  readonly id: string;
  readonly title: string;
  /** The text for students, which lists the outcomes. */
  readonly markdown: string;
  readonly demos: readonly { readonly title: string; readonly url: string }[];
  readonly labs: readonly CourseLab[];
  readonly assignment: readonly CourseLab[];
  readonly isExam?: true;
  /** The students' copy of an author's exam, as JSON. An exam without one is made of public labs. */
  readonly examCopy?: string;
  readonly revision: number;
  readonly slidesUrl: string | undefined;
  readonly plan: readonly PlanSection[];
}

export interface CourseEntry {
  readonly id: string;
  readonly title: string;
  readonly markdown: string;
  /** In the index: the site's owner added the course, so the first page and the catalog offer it. */
  readonly isOwn?: true;
}

export interface Course extends CourseEntry {
  /** The default school term, or ''. */
  readonly term: string;
  /** The release whose built-in labs are assigned, from the URL. The default is the first that had courses. */
  readonly release?: string | undefined;
  /** The teacher's notes on the whole course. */
  readonly plan: readonly PlanSection[];
  readonly weeks: readonly Week[];
}
