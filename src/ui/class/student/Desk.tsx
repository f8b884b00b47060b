/** A student's part of the page: the assignment dialog, and the teacher's messages. */
import { X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { Note } from '../../kit/Note.tsx';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { currentMode } from '../../state/cluster.ts';
import { changeMode } from '../../state/mode.ts';
import { setDesk, usePage } from '../../state/page-store.ts';
import { openTabRun, tabRun } from '../../state/run/tab-run.ts';
import '../class.css';
import { SimulatorNote } from '../SimulatorNote.tsx';
import { followLms, scormPackage } from '../scorm/follow-lms.ts';
import { LmsNote } from '../scorm/LmsStatus.tsx';
import { AssignmentList, JoinForm } from './Entrance.tsx';
import { followDesk } from './desk-place.ts';
import { takeAssignmentLink, useDesk } from './desk-store.ts';
import { hideAsideRuns } from './earlier-work.ts';
import { followWork } from './follow-work.ts';
import { followLeftSteps } from './left-steps.ts';
import { answerRequest, dismissMessage, resumeClass, useLive } from './live.ts';
import { arrive, dropQuestion, useNaming } from './naming.ts';
import { loadRecords } from './record-storage.ts';
import { takeEntry } from './students.ts';
import { WhoseWork } from './WhoseWork.tsx';
import { Worksheet } from './Worksheet.tsx';

let starting: Promise<void> | undefined;

async function start(): Promise<void> {
  addEventListener('hashchange', () => void takeAssignmentLink());
  const entry = takeEntry();
  await Promise.all([takeAssignmentLink(), loadRecords()]);
  // Another student's run must not be recorded as this student's work.
  const shown = tabRun()?.id ?? '';
  if ((await hideAsideRuns()).includes(shown)) return openTabRun('fresh');
  if (scormPackage) await followLms(scormPackage);
  else followDesk();
  followWork();
  followLeftSteps();
  resumeClass();
  if (entry) await arrive(entry);
}

export function Desk() {
  const desk = usePage((s) => s.desk);
  const { assignment, trouble } = useDesk();
  const isInClass = useLive(({ state }) => state === 'present' || state === 'away');
  const { entry, former } = useNaming();
  const [hasStarted, setStarted] = useState(false);
  useEffect(() => {
    // A submission is a run, which only the simulator has.
    if (currentMode() === 'real') changeMode('simulated');
    else void (starting ??= start()).finally(() => setStarted(true));
  }, [desk]);
  if (!hasStarted) return null;
  const close = () => {
    dropQuestion();
    setDesk('closed');
  };
  const isJoining = desk === 'join' && !isInClass;
  const isAsking = entry && former !== undefined;
  const title = isJoining ? t`Join the class` : (assignment?.title ?? t`Assignments`);
  return (
    <>
      <Messages />
      {scormPackage && desk === 'closed' && <LmsNote bridge={scormPackage} />}
      {desk !== 'closed' && (
        <Dialog title={title} className="class-dialog" isModal onClose={close}>
          <SimulatorNote />
          {isAsking ? (
            <WhoseWork entry={entry} former={former} />
          ) : isJoining ? (
            <JoinForm />
          ) : assignment ? (
            <Worksheet key={assignment.id} />
          ) : (
            <AssignmentList />
          )}
          {trouble !== '' && (isAsking || isJoining || !assignment) && (
            <p role="alert">{trouble}</p>
          )}
        </Dialog>
      )}
    </>
  );
}

function Messages() {
  const { messages, isAsked } = useLive();
  const close = (id: number) => dismissMessage(id);
  return (
    <>
      {messages.map(({ id, text }) => (
        <Note key={id} rank="urgent" className="class-note" role="alert">
          <p>{text}</p>
          <button type="button" aria-label={t`Close`} onClick={() => close(id)}>
            <X size={14} aria-hidden />
          </button>
        </Note>
      ))}
      {isAsked && (
        <Note rank="urgent" className="class-note class-request" role="alert">
          <p>{t`Your teacher asks to show your cluster to the class, with everything that you typed in this lab.`}</p>
          <button
            type="button"
            className="class-button"
            onClick={() => void answerRequest(true)}
          >{t`Allow`}</button>
          <button
            type="button"
            className="class-button"
            onClick={() => void answerRequest(false)}
          >{t`Decline`}</button>
        </Note>
      )}
    </>
  );
}
