/** The students' page of a course: its weeks, with their progress. */
import { labText, demoText } from '../../../labs/index.ts';
import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import { assignmentHash, studentCopy, type Assignment } from '../../../labs/class/index.ts';
import { OLD_LINK_MAX_LENGTH } from '../../../labs/files/index.ts';
import type { Course } from '../../../labs/format/course.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import type { CourseWork } from './assignments.ts';
import { CourseText } from './CourseText.tsx';
import { standingIn, tally, useProgress, type Progress, type Standing } from './progress.ts';
import { WorkButton } from './WorkButton.tsx';
import { pageUrl } from '../../kit/address.ts';

const STANDINGS: Wording<Standing> = {
  new: () => t`Not started`,
  done: () => inContext('state of a lab')`Done`,
  'at-step': ({ count, of }) => t`At step ${count} of ${of}`,
  passed: ({ count, of }) => t`Steps passed: ${count} of ${of}`,
};

export function Syllabus({
  course,
  stored,
}: {
  readonly course: Course;
  readonly stored: Progress;
}) {
  const progress = useProgress(stored);
  const whole = tally(progress, course, course.weeks);
  const weeks = course.weeks.map((week) => ({ week, ...tally(progress, course, [week]) }));
  const [current] = useState(() => weeks.find(({ done, of }) => done < of)?.week);
  return (
    <>
      <h1>{course.title}</h1>
      <CourseText markdown={course.markdown} />
      <label className="course-progress">
        <progress value={whole.done} max={whole.of} />
        {t`Labs and assignments done in this browser: ${whole.done} of ${whole.of}`}
      </label>
      {weeks.map(({ week, done, of }) => (
        <details key={week.id} className="course-week" open={week === current}>
          <summary>
            <ChevronRight size={16} aria-hidden />
            <h2>{week.title}</h2>
            {of > 0 && <span data-done={done === of}>{t`${done} of ${of}`}</span>}
          </summary>
          <CourseText markdown={week.markdown} />
          <Materials work={{ course, week }} progress={progress} />
        </details>
      ))}
    </>
  );
}

function openAssignment(assignment: Assignment): void {
  const hash = assignmentHash(studentCopy(assignment), OLD_LINK_MAX_LENGTH);
  if (!hash) throw new Error(t`it is too large for a link. Ask your teacher for its file`);
  location.assign(pageUrl() + hash);
}

function Materials({ work, progress }: { readonly work: CourseWork; readonly progress: Progress }) {
  const { title, slidesUrl, demos, labs, assignment, isExam, examCopy } = work.week;
  const minutes = assignment.reduce((sum, lab) => sum + lab.minutes, 0);
  const exam = examCopy ? t`Exam, ${minutes} min` : t`Public sample exam, ${minutes} min`;
  return (
    <ul className="course-materials">
      {slidesUrl && (
        <li>
          <small>{t`Slides`}</small>
          <a href={slidesUrl}>{title}</a>
        </li>
      )}
      {demos.map((demo) => (
        <li key={demo.url}>
          <small>{t`Demo`}</small>
          <a href={demo.url}>{demoText(demo.title)}</a>
        </li>
      ))}
      {labs.map((lab) => (
        <li key={lab.id}>
          <small>{t`Lab, ${lab.minutes} min`}</small>
          {lab.files ? (
            <WorkButton work={{ ...work, practice: lab }} open={openAssignment}>
              {labText(lab.title)}
            </WorkButton>
          ) : (
            <a href={`?lab=${lab.id}`} target="_blank">
              {labText(lab.title)}
            </a>
          )}
          <Status standing={standingIn(progress, work, lab)} />
        </li>
      ))}
      {assignment.length > 0 && (
        <li>
          <small>{isExam ? exam : t`Assignment, ${minutes} min`}</small>
          <WorkButton work={work} open={openAssignment}>
            {assignment.map((lab) => (
              <span key={lab.id}>{labText(lab.title)}</span>
            ))}
          </WorkButton>
          <Status standing={standingIn(progress, work)} />
        </li>
      )}
    </ul>
  );
}

function Status({ standing }: { readonly standing: Standing }) {
  return <span data-done={standing.kind === 'done'}>{word(STANDINGS, standing)}</span>;
}
