/** The button that exports an assignment for an LMS. */
import { useState, type FormEvent } from 'react';
import { formatNumber, t, translated } from '../../../i18n/index.ts';
import { fileName, type Assignment } from '../../../labs/class/index.ts';
import { openStepsOf } from '../../../labs/gradebook/index.ts';
import { download } from '../../kit/download.ts';
import { makePackage } from './make-package.ts';
import { packageNotes } from './package-notes.ts';

export function ScormExport({ assignment }: { readonly assignment: Assignment }) {
  const [isBusy, setBusy] = useState(false);
  const [status, setStatus] = useState('');
  const save = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (isBusy) return;
    const passingScore = Number(new FormData(event.currentTarget).get('passing')) || undefined;
    setBusy(true);
    try {
      const { zip, needs } = await makePackage({ ...assignment, passingScore }, setStatus);
      const file = fileName([assignment.title, 'scorm'], 'zip');
      download(file, zip, 'application/zip');
      const size = formatNumber(zip.length / 1e6, 1);
      setStatus([t`Downloaded ${file} (${size} MB).`, ...packageNotes(needs)].join(' '));
    } catch (error) {
      setStatus(t`The package can’t be made: ${translated((error as Error).message)}.`);
    }
    setBusy(false);
  };
  const purpose = assignment.exam
    ? t`For an LMS such as Moodle. It reports only who has finished.`
    : openStepsOf(assignment).length > 0
      ? t`For an LMS such as Moodle. Its score leaves out open questions, so also collect the students’ files.`
      : t`For an LMS such as Moodle. It reports each score.`;
  return (
    <form className="class-row" onSubmit={(event) => void save(event)}>
      <button
        type="submit"
        className="class-button"
        aria-disabled={isBusy}
      >{t`Download SCORM package`}</button>
      {!assignment.exam && (
        <label className="class-row">
          {t`Passing score (%, optional)`}
          <input
            name="passing"
            type="number"
            min={1}
            max={100}
            defaultValue={assignment.passingScore}
          />
        </label>
      )}
      <span role="status">{status || purpose}</span>
    </form>
  );
}
