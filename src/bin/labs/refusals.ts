/**
 * The reasons why `drydock site` or Assign would refuse something that verifies. Each is the error that their own
 * code throws. None fails `drydock labs`, because a lab needn't be graded or published.
 */
import { assignedLab, checkedAssignment, gradableSteps } from '../../labs/class/assigned-lab.ts';
import type { Assignment } from '../../labs/class/assignment.ts';
import { EXAM_SETTINGS } from '../../labs/class/exam.ts';
import { SAMPLE_COURSES, type CourseLab, type Week } from '../../labs/format/course.ts';
import { LAB_FILE } from '../../labs/format/problems.ts';
import { parseLab, type LabFiles } from '../../labs/format/read-lab.ts';
import { usedFiles } from '../../labs/format/used-files.ts';
import { readRun } from '../../ui/state/run/read-run.ts';
import { articleFiles } from '../article/publish.ts';
import { servedWeek } from '../course/exam-copies.ts';
import { nameTaken, type CourseReading } from '../course/read-course.ts';
import { checkReplaceable } from '../course/teacher-copies.ts';
import { readBuiltIn } from './built-in.ts';
import type { FoundLab } from './find.ts';

const SITE = '"drydock site" would refuse this';
const ASSIGN = 'Assign would refuse this';

/** A variant that can't be solved only varies less, so nothing has to be played. */
const assumeSolvable = () => Promise.resolve(true);

async function refusal(who: string, attempt: () => unknown): Promise<string | undefined> {
  try {
    await attempt();
    return undefined;
  } catch (error) {
    return `${who}: ${(error as Error).message}`;
  }
}

/** Makes the assignment in which every step counts that can. */
async function assign(title: string, all: readonly LabFiles[], isExam: boolean): Promise<void> {
  const labs: Assignment['labs'] = [];
  for (const files of all) {
    const lab = parseLab(title, files.get(LAB_FILE)!, files);
    const chosen = { files: [...files], lab, counted: gradableSteps(lab) };
    const start = lab.run === undefined ? undefined : readRun(lab.run);
    if (typeof start === 'string') throw new Error(start);
    labs.push(await assignedLab(chosen, { varies: false, isExam }, assumeSolvable));
  }
  checkedAssignment({
    drydock: 'assignment',
    version: 1,
    id: 'verification',
    title,
    allowsHints: true,
    allowsSolutions: true,
    labs,
    ...(isExam && EXAM_SETTINGS),
  });
}

/** For a lab outside a course, whose use isn't known. */
export async function labRefusal({ id, text, beside }: FoundLab): Promise<string | undefined> {
  const assigned = (isExam: boolean) => () => assign(id, [usedFiles(text, beside)], isExam);
  const who = 'Assign and "drydock site --course" would refuse this lab';
  return (
    (await refusal(who, assigned(false))) ?? (await refusal(`${who} as an exam`, assigned(true)))
  );
}

export const articleRefusal = ({ path }: FoundLab): Promise<string | undefined> =>
  refusal(`${SITE} article`, () => articleFiles([path]));

async function weekRefusal(reading: CourseReading, week: Week): Promise<string | undefined> {
  const filesOf = async ({ id, files }: CourseLab) => (files ? new Map(files) : readBuiltIn(id));
  const publish = async () => {
    const { teacherCopies } = await servedWeek(reading, week, assumeSolvable);
    for (const [file] of teacherCopies) checkReplaceable(file);
  };
  // The page makes the assignments of a course, also one of each of its own practice labs.
  const open = async () => {
    const labs = await Promise.all(week.assignment.map(filesOf));
    if (labs.length > 0) await assign(week.title, labs, week.isExam === true);
    for (const { title, files } of week.labs)
      if (files) await assign(title, [new Map(files)], false);
  };
  return (
    (await refusal(`${SITE} course for its week ${week.id}`, publish)) ??
    (await refusal(`${ASSIGN} course's week ${week.id}`, open))
  );
}

/** For a course without errors, which `drydock labs` and `drydock site` report alike. */
export async function courseRefusals(reading: CourseReading): Promise<string[]> {
  const { id, weeks } = reading.course;
  const all = SAMPLE_COURSES.includes(id) ? [`${SITE} course: ${nameTaken(id)}`] : [];
  for (const week of weeks) all.push((await weekRefusal(reading, week)) ?? '');
  return all.filter((each) => each !== '');
}
