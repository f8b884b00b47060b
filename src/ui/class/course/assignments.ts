/**
 * The assignments of a course. The student's page and the teacher's derive the same ones, so
 * no file has to travel.
 */
import {
  courseAssignmentId,
  hasSamples,
  readAssignment,
  type Assignment,
} from '../../../labs/class/index.ts';
import type { Course, CourseLab, Week } from '../../../labs/format/course.ts';
import { builtInVersion, digestIn } from '../../../labs/released/index.ts';

/** A week's assignment or, with `practice`, one of the course's own labs. */
export interface CourseWork {
  readonly course: Course;
  readonly week: Week;
  readonly practice?: CourseLab;
}

export const assignmentId = ({ course, week, practice }: CourseWork): string =>
  courseAssignmentId(course, week.id, practice?.id);

async function labsOf({ course, week, practice }: CourseWork): Promise<Assignment> {
  if (week.examCopy && !practice) return readAssignment(week.examCopy);
  const { makeAssignment, picked } = await import('../teacher/make-assignment.ts');
  const picks = (practice ? [practice] : week.assignment).map(async ({ id, files }) =>
    picked(id, files ? new Map(files) : await builtInVersion(id, digestIn(course.release, id))),
  );
  const choices = {
    title: (practice ?? week).title,
    allowsHints: true,
    allowsSolutions: practice !== undefined,
    varies: false,
    isExam: !practice && week.isExam === true,
  };
  return makeAssignment(await Promise.all(picks), choices, () => undefined);
}

export async function assignmentOf(work: CourseWork): Promise<Assignment> {
  const { course, week, practice } = work;
  return {
    ...(await labsOf(work)),
    id: assignmentId(work),
    revision: week.revision,
    ...(hasSamples(new Map(practice?.files)) && { showsSamples: true }),
    course: { id: course.id, title: course.title, week: course.weeks.indexOf(week) + 1 },
    ...(course.term !== '' && { term: course.term }),
  };
}
