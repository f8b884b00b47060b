/** Renders the pages of courses (`?course`). They have no cluster of their own. */
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import { AUTO_RELEASE, COURSE_ID, COURSE_INDEX, courseFile } from '../../../labs/format/course.ts';
import type { Course, CourseEntry } from '../../../labs/format/course.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import '../class.css';
import { printInLightTheme } from '../print-theme.ts';
import '../teacher/teach.css';
import { courseUrl, takeCourseUrl } from '../../catalog/courses.ts';
import { openCourse } from './address.ts';
import './course.css';
import { CourseText } from './CourseText.tsx';
import { TeacherOverview, WeekPlan } from './Plans.tsx';
import { readProgress } from './progress.ts';
import { Syllabus } from './Syllabus.tsx';
import { PageTitle, renderPage } from '../../kit/render.tsx';
import { Logo } from '../../runs/Logo.tsx';
import { LanguageMenu } from '../../kit/translation/LanguageMenu.tsx';

/** Resolves to undefined if the file is missing. Some servers answer with their index page then. */
const fetchJson = <T,>(path: string): Promise<T | undefined> =>
  fetch(path, { cache: 'no-cache' })
    .then((answer) => (answer.ok ? (answer.json() as Promise<T>) : undefined))
    .catch(() => undefined);

export async function draw(place: HTMLElement): Promise<void> {
  const query = new URLSearchParams(location.search);
  const id = query.get('course')!;
  const written = COURSE_ID.test(id) ? await fetchJson<Course>(courseFile(id)) : undefined;
  const course = written && openCourse(written, query);
  const plan = query.get('plan');
  if (course && query.get('release') === AUTO_RELEASE) {
    // A bookmark or a copy of the address must select the same assignments in any browser.
    const address = new URLSearchParams(courseUrl(course, plan ?? undefined));
    for (const name of ['term', 'release']) query.delete(name);
    for (const [name, value] of address) query.set(name, value);
    history.replaceState(history.state, '', `?${query}`);
  }
  const page = await (course ? pageOf(course, plan) : listPage(id));
  printInLightTheme();
  renderPage(place, () => (
    <Boundary name={t`The course`}>
      <PageTitle text={course?.title ?? t`Courses`} />
      <div className="teach course">
        <header>
          <Logo />
          <span>{course?.term}</span>
          {(!course || plan !== null) && (
            <ManualLink to="courses">{t`Guide to courses`}</ManualLink>
          )}
          <LanguageMenu />
        </header>
        <main>
          <div className="teach-page">{page()}</div>
        </main>
      </div>
    </Boundary>
  ));
}

async function listPage(missing: string): Promise<() => ReactNode> {
  const entries = await fetchJson<CourseEntry[]>(COURSE_INDEX);
  return () => <CourseList missing={missing} entries={entries} />;
}

async function pageOf(course: Course, plan: string | null): Promise<() => ReactNode> {
  if (plan === null) {
    const stored = await readProgress();
    return () => <Syllabus course={course} stored={stored} />;
  }
  const week = course.weeks.find(({ id }) => id === plan);
  return () =>
    week ? <WeekPlan course={course} week={week} /> : <TeacherOverview course={course} />;
}

interface ListProps {
  /** The ID that the address asked for, or ''. */
  readonly missing: string;
  readonly entries: readonly CourseEntry[] | undefined;
}

function CourseList({ missing, entries }: ListProps) {
  return (
    <>
      <h1>{t`Courses`}</h1>
      {!entries && (
        <p role="alert">{t`The courses can’t be loaded. They need a connection to a Drydock site, and aren’t in the single-file page.`}</p>
      )}
      {entries && missing !== '' && (
        <p role="alert">{t`The course “${missing.slice(0, 60)}” wasn’t found on this site.`}</p>
      )}
      {entries?.map(({ id, title, markdown }) => (
        <section key={id} className="course-section">
          <h2>{title}</h2>
          <CourseText markdown={markdown} />
          <div className="class-row">
            <a href={takeCourseUrl(id)}>{t`Take this course`}</a>
            <a
              href={courseUrl({ id, term: '', release: AUTO_RELEASE }, '')}
            >{t`Teach this course`}</a>
          </div>
        </section>
      ))}
      <section className="course-section">
        <h2>{t`Your own assignments`}</h2>
        <div className="class-row">
          <a href="?teach">{t`Assign labs, watch a live class and grade`}</a>
        </div>
      </section>
    </>
  );
}
