/**
 * A course without its author's solutions, as a site serves it. An exam is made here, because the page would need
 * its solutions for that. The site gets the students' copy, and the teacher's copy goes beside the exam's source.
 */
import { join, posix } from 'node:path';
import { parseRun } from '../../host/index.ts';
import { assignedLab, checkedAssignment, gradableSteps } from '../../labs/class/assigned-lab.ts';
import { readAssignment, writeAssignment, type Assignment } from '../../labs/class/assignment.ts';
import { courseAssignmentId } from '../../labs/class/every-term.ts';
import { EXAM_SETTINGS, studentCopy, studentFiles } from '../../labs/class/exam.ts';
import { beginningOf } from '../../labs/class/run-checks.ts';
import { COURSES } from '../../labs/format/course.ts';
import type { Course, CourseLab, Week } from '../../labs/format/course.ts';
import { isMarkdown, plainPath } from '../../labs/format/paths.ts';
import { LAB_FILE, SOLUTION_FILE } from '../../labs/format/problems.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import { filesDigest } from '../../labs/released/digest.ts';
import { digestIn, NEWEST_LABS } from '../../labs/released/releases.ts';
import { readRun } from '../../ui/state/run/read-run.ts';
import { inertFile } from '../inert-file.ts';
import { readBuiltIn } from '../labs/built-in.ts';

/**
 * The release of a built-in lab in an author's exam. It is fixed, so that updating the site changes neither the
 * exam nor its grading.
 */
const BUILT_IN_RELEASE = '1.4.0';

const TEACHER_COPY = '.teacher-only.json';

interface Reading {
  readonly root: string;
  readonly course: Course;
  /** The other files that the course publishes. */
  readonly files: ReadonlyMap<string, unknown>;
}

type IsSolvable = (variant: Lab) => Promise<boolean>;

// The simulator is large, and only an exam needs it.
const playsThrough: IsSolvable = async (lab) =>
  (await import('../labs/solvable.ts')).isSolvable(lab);

async function examLab({ id, files: own }: CourseLab, isSolvable: IsSolvable) {
  const files = own ?? [...(await readBuiltIn(id, digestIn(BUILT_IN_RELEASE, id)))];
  const lab = parseLab(id, new Map(files).get(LAB_FILE)!, new Map(files));
  const counted = gradableSteps(lab);
  const start = lab.run === undefined ? undefined : readRun(lab.run);
  if (typeof start === 'string') throw new Error(`${id}: ${start}`);
  return {
    beginning: start && beginningOf(parseRun(start.run)!),
    ...(await assignedLab({ files, lab, counted }, { varies: false, isExam: true }, isSolvable)),
  };
}

async function teacherCopy(course: Course, week: Week, isSolvable: IsSolvable) {
  const labs: Assignment['labs'] = [];
  for (const lab of week.assignment) labs.push(await examLab(lab, isSolvable));
  const exam: Assignment = {
    drydock: 'assignment',
    id: courseAssignmentId({ ...course, release: NEWEST_LABS }, week.id),
    revision: week.revision,
    title: week.title,
    course: { id: course.id, title: course.title, week: course.weeks.indexOf(week) + 1 },
    everyTermOf: week.id,
    ...(course.term !== '' && { term: course.term }),
    ...EXAM_SETTINGS,
    multilingual: true,
    labs,
  };
  return checkedAssignment(exam);
}

/** Throws if the course publishes an exam's answers in another way: by a link, or as a practice lab. */
function checkPrivate({ root, course, files }: Reading, week: Week, exam: CourseLab): void {
  const source = posix.join(COURSES, course.id, week.id, plainPath(exam.id)).toLowerCase();
  const answers = [source, `${source}/${LAB_FILE}`, `${source}/${SOLUTION_FILE}`];
  const served = answers.map((path) => inertFile(path, '')[0]);
  const isLinked = [...files.keys()].some(
    (path) => served.includes(path.toLowerCase()) || /\.teacher-only[._]json(\.zip)?$/i.test(path),
  );
  const isPractice = course.weeks
    .flatMap(({ labs }) => labs)
    .some((lab) => lab.files && filesDigest(lab.files) === filesDigest(exam.files!));
  if (isLinked || isPractice)
    throw new Error(
      `${join(root, week.id, exam.id)}: ${isLinked ? 'a link' : 'the labs setting'} would publish this exam's answers. Remove it.`,
    );
}

/** Returns a week for the site and, for an author's exam, the path and text of the teacher's copy. */
export async function servedWeek(reading: Reading, week: Week, isSolvable = playsThrough) {
  const own = week.assignment.find(({ files }) => files);
  if (!own || !week.isExam) {
    const assignment = week.assignment.map((lab) =>
      lab.files ? { ...lab, files: studentFiles(lab.files) } : lab,
    );
    return { week: { ...week, assignment }, teacherCopies: [] };
  }
  for (const lab of week.assignment) if (lab.files) checkPrivate(reading, week, lab);
  const source = plainPath(own.id).replace(/\/$/, '');
  const stem = isMarkdown(source) ? source.replace(/\.\w+$/, '') : source;
  const file = join(reading.root, week.id, stem + TEACHER_COPY);
  const exam = await teacherCopy(reading.course, week, isSolvable);
  const examCopy = writeAssignment(readAssignment(writeAssignment(studentCopy(exam))));
  const copy: [path: string, text: string] = [file, writeAssignment(exam)];
  return {
    week: { ...week, assignment: week.assignment.map(({ files: _, ...lab }) => lab), examCopy },
    teacherCopies: [copy],
  };
}

/** Returns the course for the site, and the text of each teacher's copy by its path. */
export async function withoutAnswers(reading: Reading) {
  const teacherCopies: [path: string, text: string][] = [];
  const weeks: Week[] = [];
  for (const week of reading.course.weeks) {
    const served = await servedWeek(reading, week);
    weeks.push(served.week);
    teacherCopies.push(...served.teacherCopies);
  }
  return { course: { ...reading.course, weeks }, teacherCopies };
}
