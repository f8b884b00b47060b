/** The Grade tab: a toolbar above one assignment, a whole term, or a dropped grade sheet. */
import { useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { form, inContext, plural, t } from '../../../i18n/index.ts';
import type { Misfiled } from '../../../labs/gradebook/index.ts';
import { groupBy } from '../../../model/index.ts';
import { FileButton } from '../FileButton.tsx';
import type { Selected } from '../grid/ClassGrid.tsx';
import { useTeach } from '../teacher/teach-store.ts';
import { acceptMisfiled, addFiles, moveMisfiled } from './add-files.ts';
import { AssignmentGrades } from './AssignmentGrades.tsx';
import { saveBook, useBackups, useIsOnlyInBrowser } from './backups.ts';
import { book, closeSheet, showAssignment, showView, useBook } from './book-store.ts';
import { Collect } from './Collect.tsx';
import { Button, NoteList } from './controls.tsx';
import { DropHint } from './DropHint.tsx';
import { FillSheet } from './FillSheet.tsx';
import './gradebook.css';
import { stopReplays, useReplays } from './replays.ts';
import { TermGrades } from './TermGrades.tsx';

export function Grade() {
  const id = useTeach((s) => s.assignment?.id);
  const { pages, view, dropped, refused, misfiled, isUnsaved } = useBook(
    useShallow(({ writes: _, ...state }) => state),
  );
  const trouble = useBackups((s) => s.trouble);
  const [selected, onSelect] = useState<Selected>();
  if (!pages) return null;
  const page = pages.find(({ assignment }) => assignment.id === id);
  const shown = page && (dropped ? 'sheet' : view);
  const showTerm = () => {
    closeSheet();
    showView('term');
  };
  return (
    <>
      <div className="class-row book-bar">
        {page && (
          <button
            type="button"
            className="class-button"
            aria-pressed={shown === 'term'}
            onClick={showTerm}
          >{t`All assignments`}</button>
        )}
        {book.latest && <Picker id={shown === 'assignment' ? id : ''} />}
        <Progress />
        {page && <Collect assignment={page.assignment} />}
        {/* It takes any file, because an iPad disables extensions that it doesn't know, such as .jsonl. */}
        <FileButton isMultiple onFiles={addFiles}>{t`Add files`}</FileButton>
        {page && <SaveButton />}
      </div>
      {isUnsaved && (
        <p role="alert">{t`This browser can’t store the gradebook. Click “Save gradebook” before you close the page.`}</p>
      )}
      {trouble !== '' && (
        <p role="alert">
          {t`The gradebook can’t be saved in the class’s folder. Drydock keeps trying.`} {trouble}
        </p>
      )}
      <div
        className="teach-findings book-refused"
        aria-live="polite"
        tabIndex={refused.length > 0 ? 0 : undefined}
      >
        <NoteList
          heading={t`Refused files`}
          lines={refused.map(({ file, cause }) => [file, cause])}
        >
          {misfiled.map((each) => (
            <Offer key={`${each.refusedBy.id} ${each.id}`} misfiled={each} />
          ))}
        </NoteList>
      </div>
      {!page && (
        <section className="teach-page">
          <h1>{inContext('verb')`Grade`}</h1>
          <DropHint>{t`Drop an assignment’s file and its submissions here, or a saved gradebook. Nothing is uploaded.`}</DropHint>
        </section>
      )}
      {page && dropped && <FillSheet {...dropped} pages={pages} term={book.termOf(id)} />}
      {shown === 'term' && <TermGrades pages={pages} term={book.termOf(id)} onSelect={onSelect} />}
      {page && shown === 'assignment' && (
        <AssignmentGrades key={id} page={page} selected={selected} onSelect={onSelect} />
      )}
    </>
  );
}

function SaveButton() {
  const isOnlyHere = useIsOnlyInBrowser();
  return (
    <>
      {isOnlyHere && <span className="book-without">{t`Some grades aren’t in a saved file`}</span>}
      <Button onClick={saveBook}>{t`Save gradebook`}</Button>
    </>
  );
}

/** The way to grade valid work that was refused. */
function Offer({ misfiled }: { readonly misfiled: Misfiled }) {
  const { id, title, term, refusedBy } = misfiled;
  const own = book.assignment(id);
  const count = misfiled.files.accepted.length;
  const isCopy = title === refusedBy.title;
  if (!own && !isCopy)
    return (
      <p>{t`To grade the work on “${title}”, add that assignment’s file, and then the submissions again.`}</p>
    );
  return (
    <div className="class-row">
      {plural(
        count,
        form`${count} submission is intact, but is from another assignment link: “${title}”.`,
        form`${count} submissions are intact, but are from another assignment link: “${title}”.`,
      )}
      {own && (
        <Button onClick={() => moveMisfiled(misfiled)}>
          {term ? t`Grade under “${own.title}” (${term})` : t`Grade under “${own.title}”`}
        </Button>
      )}
      {isCopy && (
        <Button onClick={() => acceptMisfiled(misfiled)}>{t`Accept for this assignment`}</Button>
      )}
    </div>
  );
}

function Picker({ id }: { readonly id: string | undefined }) {
  const terms = groupBy(book.assignments(), (assignment) => book.termOf(assignment.id));
  return (
    <select
      aria-label={t`Assignment`}
      value={id}
      onChange={({ target }) => showAssignment(target.value)}
    >
      <option value="" disabled>{t`Choose an assignment`}</option>
      {[...terms].map(([term, assignments]) => (
        <optgroup key={term} label={term || t`No term`}>
          {assignments.map((each) => (
            <option key={each.id} value={each.id}>
              {each.title}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}

function Progress() {
  const { done, total, overtime } = useReplays();
  const isSaved = useBook(({ writes }) => writes === 0);
  return (
    <>
      {total > 0 && <progress aria-label={t`Replays`} value={done} max={total} />}
      <span role="status" data-saved={isSaved}>
        {total > 0 && t`Replaying ${done + 1} of ${total}…`}
        {total === 0 && overtime > 0 && t`Long runs still replaying: ${overtime}`}
      </span>
      {total + overtime > 0 && <Button onClick={stopReplays}>{t`Stop replaying`}</Button>}
    </>
  );
}
