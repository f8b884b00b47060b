/** An assignment as the student sees it: the labs with their progress, and Hand in. */
import { labText } from '../../../labs/index.ts';
import { useEffect, useState } from 'react';
import { rich } from '../../kit/language.ts';
import { form, localized, plural, t, translated } from '../../../i18n/index.ts';
import { isDone, termsIn, type Part } from '../../../labs/class/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { openRunStore } from '../../runs/open-store.ts';
import { useRuns } from '../../state/run/runs-state.ts';
import { openTabRun } from '../../state/run/tab-run.ts';
import { labIn } from '../../runs/view.ts';
import type { SavedLab } from '../../lab-state/saved-lab.ts';
import { setDesk } from '../../state/page-store.ts';
import { FileButton } from '../FileButton.tsx';
import { countedCells, scormPackage } from '../scorm/follow-lms.ts';
import { LmsStatus } from '../scorm/LmsStatus.tsx';
import { useCopies, type CopyState } from './class-copy.ts';
import { closeAssignment, showTrouble, useDesk } from './desk-store.ts';
import { askToLeaveClass, fieldOf, NameField } from './Entrance.tsx';
import { isCurrentInClass, leaveClass, sendWork, useLive } from './live.ts';
import { enterName } from './naming.ts';
import { closeLabOf, showPart } from './parts.ts';
import { hasUnstored } from './record-storage.ts';
import { forgetAssignment, keptWork, usualName } from './records.ts';
import { Shortfalls } from './Shortfalls.tsx';
import { continueFromFile, handIn, hasUnsavedWork } from './work-file.ts';

type Failure = (reason: string) => string;

const report = (failure: Failure) => (error: Error) =>
  showTrouble(failure(translated(error.message)));

async function leave(): Promise<void> {
  if (!(await askToLeaveClass())) return;
  // On a shared computer, the next student joins here.
  setDesk('join');
}

export function Worksheet() {
  const { assignment, name, parts } = useDesk();
  const isInClass = useLive(({ state }) => state !== 'outside');
  const [isRenaming, setRenaming] = useState(false);
  if (name === '' || isRenaming) return <NameForm close={() => setRenaming(false)} />;
  return (
    <>
      <p>
        {rich`Working as ${<b translate="no">{name}</b>}.`}{' '}
        {!scormPackage?.session && (
          <button
            type="button"
            className="class-link"
            onClick={() => (isInClass ? void leave() : setRenaming(true))}
          >
            {isInClass ? t`Leave the class` : t`Change name`}
          </button>
        )}
      </p>
      <ul className="class-list">
        {parts.map((part) => (
          <PartLine key={part.terms.part} part={part} />
        ))}
      </ul>
      <p>
        {parts.flatMap(countedCells).some(({ state }) => state === 'failed') &&
          t`If you have done a step since you left it, open it again to have it checked.` + ' '}
        {assignment!.exam &&
          t`A question is counted here once you answer it, but earns points only if your answer is right.` +
            ' '}
        {!assignment!.allowsHints && t`Hints are off.` + ' '}
        {assignment!.allowsSolutions &&
          t`A step that the guide solves for you doesn’t count.` + ' '}
        <WhereSaved id={assignment!.id} />
      </p>
      <Footer id={assignment!.id} />
    </>
  );
}

/** Stays on the screen while the rest of the dialog scrolls. */
function Footer({ id }: { readonly id: string }) {
  const [result, setResult] = useState('');
  /** Shows the job's message or error, and resolves to whether it succeeded. */
  const attempt = async (job: Promise<string>, failure: Failure) => {
    showTrouble('');
    setResult('');
    const message = await job.catch(report(failure));
    setResult(message ?? '');
    return message !== undefined;
  };
  const submit = (aside?: string) =>
    attempt(
      handIn(aside, () => sendWork(id)),
      (reason) => t`Your work can’t be handed in: ${reason}.`,
    );
  return (
    <footer className="class-footer">
      {scormPackage && <LmsStatus bridge={scormPackage} onHandIn={submit} />}
      <div className="class-row">
        <button
          type="button"
          className="class-button"
          data-primary={scormPackage?.session ? undefined : true}
          onClick={() => void submit()}
        >{t`Hand in`}</button>
        <FileButton
          accept=".json,application/json"
          onFiles={([file]) =>
            attempt(continueFromFile(file!), (reason) => t`This file can’t be used: ${reason}.`)
          }
        >{t`Continue from a file`}</FileButton>
        {!scormPackage && (
          <button
            type="button"
            className="class-link"
            onClick={() => closeAssignment()}
          >{t`Other assignments`}</button>
        )}
        <Remove id={id} />
      </div>
      <p role="status">{result}</p>
      <Trouble />
    </footer>
  );
}

function Trouble() {
  const trouble = useDesk((s) => s.trouble);
  return trouble !== '' && <p role="alert">{trouble}</p>;
}

const SAVED: Readonly<Record<CopyState | 'none' | 'no file', string>> = localized(() => ({
  'no file': t`Your latest work is only in this browser, which may delete it. Click Hand in to save it as a file, which also opens on another computer.`,
  none: t`Your work is saved in this browser. To continue on another computer, take the file from Hand in with you.`,
  current: t`Your work is saved in this browser and on your teacher’s computer.`,
  behind: t`Your work is saved in this browser. Your latest changes haven’t reached your teacher’s computer yet.`,
  'too large': t`Your work is saved in this browser, but is too large for your teacher’s computer. To continue elsewhere, take the file from Hand in with you.`,
}));

function WhereSaved({ id }: { readonly id: string }) {
  const isRunUnsaved = useRuns((s) => s.refusal !== undefined);
  const copy = useCopies((copies) => copies[id]);
  const revision = useDesk((s) => s.revision);
  const [lacksFile, setLacksFile] = useState(false);
  useEffect(() => {
    if (copy !== undefined) return undefined;
    let isCurrent = true;
    // Work that can't be written has no file either.
    void hasUnsavedWork()
      .catch(() => true)
      .then((lacks) => isCurrent && setLacksFile(lacks));
    return () => void (isCurrent = false);
  }, [copy, revision]);
  return hasUnstored() || isRunUnsaved
    ? t`This browser can’t save your work. Hand it in before you switch labs or close the page.`
    : SAVED[copy ?? (lacksFile ? 'no file' : 'none')];
}

function NameForm({ close }: { readonly close: () => void }) {
  const { assignment, name } = useDesk();
  return (
    <form
      onSubmit={(event) => {
        void enterName({ assignment: assignment!, name: fieldOf(event, 'name') }).then(close);
      }}
    >
      <NameField name={name || usualName()} />
      <p>{t`Your name goes into the file that you hand in.`}</p>
      <button type="submit" className="class-button" data-primary>{t`Continue`}</button>
      <Trouble />
    </form>
  );
}

function PartLine({ part }: { readonly part: Part }) {
  const { lab, counted, terms } = part;
  const cells = countedCells(part);
  const passed = cells.filter(isDone).length;
  const total = counted.length;
  return (
    <li>
      <b>{labText(lab.title)}</b>
      <span>
        {plural(total, form`${passed} of ${total} step`, form`${passed} of ${total} steps`)}
      </span>
      <button type="button" className="class-button" onClick={() => showPart(part)}>
        {keptWork(terms) ? t`Continue` : t`Start`}
        <span className="visually-hidden"> {labText(lab.title)}</span>
      </button>
      <Shortfalls part={part} cells={cells} />
    </li>
  );
}

/** For a shared computer. */
function Remove({ id }: { readonly id: string }) {
  const remove = async () => {
    const losses = [
      t`This deletes your name and all your work on this assignment from this browser.`,
      isCurrentInClass(id) &&
        t`You also leave the class, and your teacher must give your seat back.`,
    ];
    const isConfirmed = await confirmLoss({
      question: t`Remove this assignment?`,
      loss: losses.filter(Boolean).join(' '),
      action: t`Delete my work`,
    });
    if (!isConfirmed) return;
    if (isCurrentInClass(id)) leaveClass();
    await closeLabOf(id);
    const runs = await openRunStore().catch(() => undefined);
    for (const run of (await runs?.list()) ?? []) {
      const { files } = (labIn(run.view) ?? {}) as Partial<SavedLab>;
      if (termsIn(files)?.id === id) await runs!.delete(run.id);
    }
    closeAssignment();
    await forgetAssignment(id, useLive.getState().state !== 'outside');
    openTabRun('fresh');
  };
  return (
    <button
      type="button"
      className="class-link"
      onClick={() => void remove()}
    >{t`Remove from this browser`}</button>
  );
}
