/** The student's side of a SCORM package: it opens the package's assignment, and reports progress to the LMS. */
import { create } from 'zustand';
import { openQuestionIn } from '../../../labs/index.ts';
import { NAME_MAX, readAssignment } from '../../../labs/class/index.ts';
import type { Assignment, Cell, Part } from '../../../labs/class/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { saveRunNow } from '../../state/run/change-run.ts';
import { usePage } from '../../state/page-store.ts';
import { cellsOf, isOpenPart, takeAssignment, useDesk } from '../student/desk-store.ts';
import { closeLabOf, labSettled, openPart } from '../student/parts.ts';
import { read, remove, write } from '../student/record-storage.ts';
import { EARLIER_ATTEMPT, setAside } from '../student/records.ts';
import type { Bridge } from './bridge.ts';
import type { LmsSession } from './session.ts';

const LOOK_MS = 5000;
/** The attempt that this browser's work belongs to. */
const ATTEMPT = 'drydock.attempt';

/** Undefined outside a SCORM package. */
export const scormPackage: Bridge | undefined = window.drydockPackage;

/** The session's progress. It includes work from other browsers. */
export const useLms = create<Pick<LmsSession, 'passed' | 'delivery' | 'isFinished'>>(() => ({
  passed: 0,
  delivery: 'confirmed',
  isFinished: false,
}));

function noteSession({ passed, delivery, isFinished, hasReachedLms, attempt }: LmsSession): void {
  useLms.setState({ passed, delivery, isFinished });
  // An LMS that never heard of this attempt offers a new one, which must then continue the work.
  if (hasReachedLms && attempt !== '') void write(ATTEMPT, attempt);
}

/** The counted steps that make up the score. Only the teacher can grade an open question. */
export const scoredSteps = ({ lab, counted }: Part): number[] =>
  counted.filter((step) => !openQuestionIn(lab.steps[step]));

const scoredCells = (part: Part) =>
  cellsOf(part).filter((_, i) => scoredSteps(part).includes(part.counted[i]!));

/** Like `cellsOf`, but a step that the LMS has as passed counts, even if it was done in another browser. */
export function countedCells(part: Part): Cell[] {
  const before = useDesk.getState().parts.slice(0, part.terms.part);
  const first = before.flatMap(scoredSteps).length;
  return cellsOf(part).map((cell, i) => {
    const scored = scoredSteps(part).indexOf(part.counted[i]!);
    const hasPassed = scored >= 0 && scormPackage?.session?.hasPassed(first + scored);
    return hasPassed ? { ...cell, state: 'passed', failing: undefined } : cell;
  });
}

export async function finishLms(session: LmsSession): Promise<void> {
  // Some LMSs close the page at once.
  await saveRunNow();
  await session.finish();
  noteSession(session);
}

/** An LMS allows names that a submission doesn't. */
function nameOf({ studentName, studentId }: LmsSession): string {
  const clean = (text: string) => text.replace(/[\p{Cc}\p{Bidi_C}\s]+/gu, ' ').trim();
  // untranslated: the name chooses the variation
  return (clean(studentName) || clean(studentId) || 'Student').slice(0, NAME_MAX);
}

export function takePackagedAssignment({ assignment: text, session }: Bridge): Assignment {
  const assignment = readAssignment(text);
  takeAssignment(assignment, session && nameOf(session));
  return assignment;
}

export async function followLms(bridge: Bridge): Promise<void> {
  const { session } = bridge;
  const { id } = takePackagedAssignment(bridge);
  const { parts } = useDesk.getState();
  const bookmark = parts[parseInt(session?.location ?? '') - 1] ?? parts[0]!;
  if (session?.attempt && (read(ATTEMPT) ?? session.attempt) !== session.attempt) {
    await closeLabOf(id);
    setAside(id, EARLIER_ATTEMPT);
    await remove(ATTEMPT);
  }
  if (session) {
    const report = () => {
      if (useDesk.getState().assignment?.id !== id) return;
      const passed = parts.flatMap(scoredCells).map(({ state }) => state === 'passed');
      const part = parts.findIndex(isOpenPart);
      const { step } = useLab.getState().progress;
      const location = part < 0 ? undefined : `${part + 1}.${step + 1}`;
      void session.report(passed, location).then(() => noteSession(session));
    };
    useDesk.subscribe(report);
    // Retries a failed commit, even if the student does nothing more.
    setInterval(report, LOOK_MS);
    report();
    noteSession(session);
  }
  void openBookmark(bookmark);
}

async function openBookmark(bookmark: Part): Promise<void> {
  const { name, parts } = useDesk.getState();
  await labSettled();
  // A student who has closed the dialog meanwhile has chosen a lab.
  const isWaiting = name !== '' && usePage.getState().desk === 'open';
  if (isWaiting && !parts.some(isOpenPart)) await openPart(bookmark);
}
