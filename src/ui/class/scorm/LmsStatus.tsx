/** The messages that a student sees in a SCORM package, and Finish. */
import { useState } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import { Note } from '../../kit/Note.tsx';
import { passedIn, passesIn } from '../../../labs/class/index.ts';
import { confirmLoss, type Loss } from '../../kit/controls/confirm-loss.tsx';
import { useLab } from '../../lab-state/lab-store.ts';
import { setDesk } from '../../state/page-store.ts';
import { cellsOf, isOpenPart, showTrouble, useDesk } from '../student/desk-store.ts';
import { EARLIER_ATTEMPT, keptWork } from '../student/records.ts';
import type { Bridge } from './bridge.ts';
import { finishLms, scoredSteps, takePackagedAssignment, useLms } from './follow-lms.ts';
import type { Delivery, LmsSession } from './session.ts';

const NOTES = localized(() => ({
  failed: t`Your latest progress may not have reached your LMS. If this message stays, open the assignment from your course again, or use Hand in.`,
  noCredit: t`Your LMS opened this assignment without credit, so your work may not be recorded.`,
  finished: t`You have finished, and nothing more is sent to your LMS. Check your result there.`,
}));

const SCORE: Readonly<Record<Delivery, (passed: number, of: number) => string>> = {
  confirmed: (passed, of) => t`Recorded in your LMS: ${passed} of ${of} steps.`,
  sent: (passed, of) =>
    t`Sent to your LMS: ${passed} of ${of} steps. This page can’t see whether the score was recorded until you open it again.`,
  failed: () => NOTES.failed,
};

interface Props {
  readonly bridge: Bridge;
  /** Downloads the current work, or the work that was set aside under this label. */
  readonly onHandIn: (aside?: string) => Promise<boolean>;
}

/** A part of the assignment dialog. */
export function LmsStatus({ bridge: { session }, onHandIn }: Props) {
  const { passed, delivery, isFinished } = useLms();
  const { parts } = useDesk();
  const [isFinishing, setFinishing] = useState(false);
  const steps = parts.flatMap(scoredSteps).length;
  const hasWritten = steps < parts.flatMap(({ counted }) => counted).length;
  const here = passedIn(parts.flatMap(cellsOf));
  if (!session)
    return (
      <p>{t`This page isn’t connected to an LMS, so your score isn’t reported. When you’re done, click Hand in and send the file to your teacher.`}</p>
    );
  const finish = async () => {
    const loss = lossByFinishing(session, steps);
    if (isFinishing || (loss && !(await confirmLoss(loss)))) return;
    setFinishing(true);
    showTrouble('');
    if (!(session.isExam || hasWritten) || (await onHandIn())) {
      await finishLms(session);
      if (!session.isFinished)
        showTrouble(t`You haven’t finished yet. Try Finish again in a moment.`);
    }
    setFinishing(false);
  };
  const hasScore = !session.isExam && steps > 0;
  return (
    <>
      <p role="status">
        {!hasScore && delivery !== 'failed'
          ? t`Your LMS receives only your completion status, not a score. Your teacher grades the file that you hand in.`
          : SCORE[delivery](passed, steps)}{' '}
        {hasScore &&
          hasWritten &&
          t`That score leaves out your written answers. To have them graded, click Hand in, and send the file to your teacher.`}{' '}
        {here < passed &&
          t`This browser has the work for only ${here} of them, and Hand in saves only that.`}{' '}
        {hasScore &&
          session.passingScore !== undefined &&
          t`You need ${session.passingScore}% to pass. Click Finish when you’re done, which ends this attempt.`}{' '}
        {!session.hasCredit && NOTES.noCredit} {isFinished && NOTES.finished}
      </p>
      <div className="class-row">
        {!isFinished && (
          <button type="button" className="class-button" data-primary onClick={() => void finish()}>
            {isFinishing ? t`Finishing…` : t`Finish`}
          </button>
        )}
        {parts.some(({ terms }) => passesIn(keptWork(terms, EARLIER_ATTEMPT)) > 0) && (
          <button
            type="button"
            className="class-link"
            onClick={() => void onHandIn(EARLIER_ATTEMPT)}
          >{t`Download my work from earlier attempts`}</button>
        )}
      </div>
    </>
  );
}

function lossByFinishing({ isExam, passed }: LmsSession, steps: number): Loss | undefined {
  const action = t`Finish now`;
  if (isExam)
    return {
      question: t`Finish the exam?`,
      loss: t`This ends your attempt, and downloads the file that you must send to your teacher.`,
      action,
    };
  if (passed === steps) return undefined;
  return {
    question: t`Finish with ${passed} of ${steps} steps?`,
    loss: t`This ends your attempt. To continue later, close this page instead.`,
    action,
  };
}

/**
 * A note for when the dialog is closed: progress isn't reaching the LMS, or the student has left the assignment.
 */
export function LmsNote({ bridge }: Pick<Props, 'bridge'>) {
  const warning = useLms((s) =>
    s.isFinished ? NOTES.finished : s.delivery === 'failed' && NOTES.failed,
  );
  const parts = useDesk((s) => s.parts);
  const isAway = useLab((s) => !s.awaitsRun && !s.isLoading && !parts.some(isOpenPart));
  if (!warning && !isAway) return null;
  const open = () => {
    takePackagedAssignment(bridge);
    setDesk('open');
  };
  return (
    <Note rank="urgent" className="class-note class-request" role="alert">
      <p>{warning || t`No lab of your assignment is open.`}</p>
      <button
        type="button"
        className="class-button"
        onClick={open}
      >{t`Open the assignment`}</button>
    </Note>
  );
}
