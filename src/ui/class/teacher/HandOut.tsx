/** A finished assignment, and the ways to give it to students. */
import { labText } from '../../../labs/index.ts';
import { useMemo } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import {
  fileName,
  partsOf,
  studentCopy,
  writeAssignment,
  type Assignment,
} from '../../../labs/class/index.ts';
import { download } from '../../kit/download.ts';
import { Button } from '../gradebook/controls.tsx';
import { ScormExport } from '../scorm/ScormExport.tsx';
import { startInClass, useClass } from './class-store.ts';
import { changeSettings, useAssignDraft } from './draft-store.ts';
import { describeVariation } from './make-assignment.ts';
import { StudentsLink } from './StudentsLink.tsx';
import { Revise } from './Revise.tsx';

interface Props {
  readonly assignment: Assignment;
}

export function HandOut({ assignment }: Props) {
  const { title, allowsHints, allowsSolutions } = assignment;
  const live = useClass((s) => s.live);
  const hasDraft = useAssignDraft(
    ({ picks, settings }) => picks.length > 0 || settings.title !== '',
  );
  const save = () =>
    download(
      fileName([title, 'assignment'], 'json'),
      writeAssignment(studentCopy(assignment)),
      'application/json',
    );
  const another = (
    <Button onClick={() => changeSettings()}>
      {hasDraft ? t`Continue your draft` : t`Make another assignment`}
    </Button>
  );
  return (
    <section className="teach-page">
      <h1>{title}</h1>
      {assignment.exam === 'student' ? (
        <div className="class-row">{another}</div>
      ) : (
        <Revise assignment={assignment}>{another}</Revise>
      )}
      <LabList assignment={assignment} />
      <p>
        {allowsHints ? t`Hints are allowed.` : t`Hints are off.`}{' '}
        {allowsSolutions ? t`“Do it for me” is allowed.` : t`“Do it for me” is off.`}
      </p>
      {studentCopy(assignment) !== assignment && <TeachersCopy assignment={assignment} />}
      {assignment.exam === 'student' && (
        <p>{t`This is the students’ copy of the exam. To grade, drop the teacher’s copy here: “drydock site” wrote it beside the exam’s source.`}</p>
      )}
      <StudentsLink assignment={assignment} />
      <div className="class-row">
        {live && (
          <button
            type="button"
            className="class-button"
            data-primary
            onClick={() => startInClass(assignment)}
          >{t`Start in this class`}</button>
        )}
        <button type="button" className="class-button" onClick={save}>{t`Download file`}</button>
      </div>
      <ScormExport key={assignment.id} assignment={assignment} />
      {!assignment.exam && <p>{t`Keep the file, because you need it for grading.`}</p>}
    </section>
  );
}

function TeachersCopy({ assignment }: Props) {
  // translators: part of a file name.
  const name = fileName([assignment.title, t`teacher only`], 'json');
  const save = () => download(name, writeAssignment(assignment), 'application/json');
  return (
    <div className="class-row">
      <p>
        {assignment.exam
          ? t`Only the teacher’s copy of this exam has the answers, and you need it for grading. The link, file and package below are for students.`
          : t`Only the teacher’s copy has the solutions and sample answers that students don’t get. The link, file and package below are for students. You can grade with the teacher’s copy or the students’ file.`}
      </p>
      <button
        type="button"
        className="class-button"
        onClick={save}
      >{t`Download the teacher’s copy`}</button>
    </div>
  );
}

function LabList({ assignment }: Props) {
  const { labs } = assignment;
  const parts = useMemo(() => partsOf(assignment, ''), [assignment]);
  return (
    <ul className="class-list">
      {parts.map(({ lab, counted: steps }, i) => (
        <li key={i}>
          <b>{labText(lab.title)}</b>
          <span>
            {plural(steps.length, form`${steps.length} step`, form`${steps.length} steps`)}
          </span>
          {labs[i]!.varies && <p>{describeVariation(labs[i]!.varies)}</p>}
        </li>
      ))}
    </ul>
  );
}
