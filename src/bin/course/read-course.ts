/**
 * The course reader. It turns a folder of Markdown into the files of the site, and reports all
 * problems with lines.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { MAX_LABS } from '../../labs/class/assignment.ts';
import { COURSE_ID, COURSE_INDEX, courseFile, TERM_MAX } from '../../labs/format/course.ts';
import type { Course, CourseEntry, Week } from '../../labs/format/course.ts';
import { listOf } from '../../labs/format/show.ts';
import { COURSE_FILE, WEEK_FILE } from '../labs/find.ts';
import { CourseFolder, Findings } from './course-folder.ts';
import { withoutAnswers } from './exam-copies.ts';
import { readDocument, readPlan, wholeNumber } from './document.ts';

const PLAN_FILE = 'plan.md';
const MAX_WEEKS = 60;
const RENAME = 'rename this folder, using up to 60 letters from a to z, digits, - and _';

export type CourseReading = Awaited<ReturnType<typeof readCourse>>;

export async function readCourse(root: string) {
  if (!existsSync(join(root, COURSE_FILE)))
    throw new Error(`${root} isn't a course: it has no ${COURSE_FILE}`);
  const id = basename(resolve(root));
  const found = new Findings(root, id);
  const folder = new CourseFolder(found, '');
  const { text, problems } = await folder.read(COURSE_FILE);
  const { settings, title, markdown } = readDocument(text, ['format', 'term', 'minutes'], problems);
  const { text: term = '', line = 1 } = settings.get('term') ?? {};
  if (term.length > TERM_MAX) problems.error(line, `a term can have up to ${TERM_MAX} characters`);
  if (!COURSE_ID.test(id)) problems.error(1, RENAME);
  const minutes = wholeNumber(settings.get('minutes'), problems);
  const all = readdirSync(root).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const names = all.filter((name) => folder.has(`${name}/${WEEK_FILE}`));
  for (const name of all.filter((each) => /^\d[^.]*$/.test(each) && !names.includes(each)))
    problems.advise(1, `${name} is left out, because it has no ${WEEK_FILE}`);
  if (names.length < 1 || names.length > MAX_WEEKS)
    problems.error(1, `a course needs 1 to ${MAX_WEEKS} folders that each have a ${WEEK_FILE}`);
  const weeks: Week[] = [];
  for (const name of names.slice(0, MAX_WEEKS)) weeks.push(await readWeek(found, name, minutes));
  const course: Course = { id, title, markdown, term, plan: await planIn(folder), weeks };
  const { files, own, talks } = found;
  return { root, course, files, own, talks, problems: found.problems.flat() };
}

async function planIn(folder: CourseFolder, minutes?: number) {
  if (!folder.has(PLAN_FILE)) return [];
  const { text, problems } = await folder.read(PLAN_FILE);
  return readPlan(text, minutes, problems);
}

async function readWeek(found: Findings, id: string, minutes: number | undefined): Promise<Week> {
  const folder = new CourseFolder(found, id);
  const slidesUrl = await folder.slides();
  const { text, problems } = await folder.read(WEEK_FILE);
  const { settings, title, markdown, hasList } = readDocument(
    text,
    ['demos', 'labs', 'assignment', 'exam', 'revision'],
    problems,
  );
  if (!COURSE_ID.test(id)) problems.error(1, RENAME);
  const exam = settings.get('exam');
  if (exam && settings.has('assignment'))
    problems.error(exam.line, 'a week has either an assignment or an exam');
  if (!hasList)
    problems.advise(1, 'this week has no outcomes: list what students will be able to do');
  const list = async <T>(
    setting: string,
    read: (name: string, fail: (why: string) => undefined) => T | Promise<T>,
  ) => {
    const { text: value = '', line = 1 } = settings.get(setting) ?? {};
    const fail = (why: string) => void problems.error(line, why);
    const names = listOf(value);
    if (names.length > MAX_LABS) fail(`${setting} can list up to ${MAX_LABS} names`);
    if (new Set(names).size < names.length) fail(`${setting} lists a name twice`);
    const items = await Promise.all(names.slice(0, MAX_LABS).map(async (name) => read(name, fail)));
    return items.filter((item) => item !== undefined);
  };
  return {
    id,
    title,
    markdown,
    slidesUrl,
    demos: await list('demos', (name, fail) => folder.demo(name, fail)),
    labs: await list('labs', (name, fail) => folder.lab(name, 'practice', fail)),
    assignment: exam
      ? await list('exam', (name, fail) => folder.lab(name, 'exam', fail))
      : await list('assignment', (name, fail) => folder.lab(name, 'assignment', fail)),
    ...(exam && { isExam: true }),
    revision: wholeNumber(settings.get('revision'), problems) ?? 0,
    plan: await planIn(folder, minutes),
  };
}

export const nameTaken = (id: string): string =>
  `the site has another course named "${id}". Rename the folder`;

/**
 * The files that publish these courses on a site that already has `listed`, and the teacher's copies of their
 * exams, which must stay off it. The courses among `samples` keep their solutions. Throws all errors at once.
 */
export async function courseFiles(
  roots: readonly string[],
  listed: readonly CourseEntry[] = [],
  samples: readonly string[] = [],
) {
  const readings = await Promise.all(roots.map(readCourse));
  const entries = readings.map(({ course: { id, title, markdown } }): CourseEntry => ({
    id,
    title,
    markdown,
    ...(!samples.includes(id) && { isOwn: true }),
  }));
  const index = [...entries, ...listed];
  const errors = readings.flatMap(({ root, course, problems }) => {
    if (index.filter(({ id }) => id === course.id).length > 1)
      return `${root}: ${nameTaken(course.id)}`;
    return problems.flatMap(({ isError, file, line, text }) =>
      isError ? `${join(root, file)}:${line}: ${text}` : [],
    );
  });
  if (errors.length > 0) throw new Error(errors.join('\n'));
  const files = new Map(readings.flatMap((reading) => [...reading.files]));
  const teacherCopies: [path: string, text: string][] = [];
  for (const reading of readings) {
    const isSample = samples.includes(reading.course.id);
    const served = isSample ? { ...reading, teacherCopies: [] } : await withoutAnswers(reading);
    files.set(courseFile(reading.course.id), JSON.stringify(served.course));
    teacherCopies.push(...served.teacherCopies);
  }
  return { files: files.set(COURSE_INDEX, JSON.stringify(index)), teacherCopies };
}
