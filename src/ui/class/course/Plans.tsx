/** The teacher's pages of a course: the overview with the students' link, and each week's plan. */
import { useState } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import { linkWarnings, type Assignment } from '../../../labs/class/index.ts';
import {
  AUTO_RELEASE,
  TERM_MAX,
  type Course,
  type PlanSection,
} from '../../../labs/format/course.ts';
import { NEWEST_LABS } from '../../../labs/released/index.ts';
import { pageAddress, setAssignment } from '../teacher/teach-store.ts';
import { rememberTerm } from '../term.ts';
import { courseUrl } from '../../catalog/courses.ts';
import type { CourseWork } from './assignments.ts';
import { CourseText } from './CourseText.tsx';
import { WorkButton } from './WorkButton.tsx';

export function TeacherOverview({ course }: { readonly course: Course }) {
  const [term, setTerm] = useState(course.term);
  const link = pageAddress() + courseUrl(course);
  return (
    <>
      <h1>{course.title}</h1>
      <form
        className="course-term"
        onSubmit={(event) => {
          event.preventDefault();
          rememberTerm(term);
          location.assign(courseUrl({ ...course, term, release: AUTO_RELEASE }, ''));
        }}
      >
        <label className="class-field">
          {inContext('semester')`Term`}
          <input
            value={term}
            maxLength={TERM_MAX}
            placeholder={t`For example, Fall 2027`}
            onChange={({ target }) => setTerm(target.value)}
          />
        </label>
        <button type="submit" className="class-button">{t`Set the term`}</button>
      </form>
      <p>{t`Each term has its own assignments, so set the term before you give students the link. This browser remembers it.`}</p>
      {course.release !== NEWEST_LABS && (
        <p>
          <a
            href={courseUrl({ ...course, release: NEWEST_LABS }, '')}
          >{t`Start over with new assignments that use the latest labs`}</a>
        </p>
      )}
      {term === course.term && (
        <label className="class-field">
          {t`Link for your students`}
          <input readOnly value={link} onFocus={({ target }) => target.select()} />
        </label>
      )}
      {linkWarnings(link).length > 0 && (
        <p className="class-warning">{t`This link works only on your computer or your local network. For students elsewhere, open this page on a published Drydock site.`}</p>
      )}
      <ul className="class-list">
        {course.weeks.map((week) => (
          <li key={week.id}>
            <b>
              <a href={courseUrl(course, week.id)}>{week.title}</a>
            </b>
            <WeekActions course={course} week={week} />
          </li>
        ))}
      </ul>
      <Sections plan={course.plan} />
    </>
  );
}

export function WeekPlan({ course, week }: CourseWork) {
  return (
    <>
      <h1>{week.title}</h1>
      <div className="class-row course-actions">
        <a href={courseUrl(course, '')}>{t`All plans`}</a>
        <WeekActions course={course} week={week} />
        <button type="button" className="class-link" onClick={() => print()}>{t`Print`}</button>
      </div>
      <CourseText markdown={week.markdown} />
      {week.plan.length === 0 && <p>{t`The course has no plan for this class.`}</p>}
      <Sections plan={week.plan} />
    </>
  );
}

function teach(assignment: Assignment): void {
  setAssignment(assignment);
  location.assign('?teach#current');
}

function WeekActions(work: CourseWork) {
  const { slidesUrl, assignment, isExam, examCopy } = work.week;
  return (
    <>
      {slidesUrl && <a href={slidesUrl} target="_blank">{t`Present the slides`}</a>}
      {isExam && !examCopy && <small>{t`Public: anyone can read the solutions`}</small>}
      {assignment.length > 0 && (
        <WorkButton work={work} open={teach}>{t`Assign or grade`}</WorkButton>
      )}
    </>
  );
}

const clock = (minutes: number) =>
  `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;

const timeSpan = (start: number, end: number) =>
  inContext('time span')`${clock(start)} to ${clock(end)}`;

function Sections({ plan }: { readonly plan: readonly PlanSection[] }) {
  return plan.map(({ title, minutes, markdown }, i) => {
    const start = plan.slice(0, i).reduce((sum, each) => sum + (each.minutes ?? 0), 0);
    return (
      <section key={i} className="course-section">
        {title !== '' && (
          <h2>
            {title} {minutes !== undefined && <small>{timeSpan(start, start + minutes)}</small>}
          </h2>
        )}
        <CourseText markdown={markdown} />
      </section>
    );
  });
}
