/** Notices about the current run: resumed, paused for inactivity, or not being saved. */
import { X } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { localized, t } from '../../i18n/index.ts';
import { startOver } from '../guide/setup/open-lab.ts';
import { Note } from '../kit/Note.tsx';
import { DRAFT, isAssigned, useLab } from '../lab-state/lab-store.ts';
import { linesTyped, useCommands } from '../state/command-store.ts';
import { usePage } from '../state/page-store.ts';
import { useSeek } from '../state/seek.ts';
import { keepRunning, useIdle } from './idle.ts';
import { dismissRefusal, dismissResumed, useRuns } from '../state/run/runs-state.ts';
import './runs.css';
import { hasLeftRun, startNewRun } from '../state/run/tab-run.ts';

const REFUSALS = localized(
  () =>
    ({
      full: t`The browser’s storage is full, so new work isn’t saved. Free up space in “My runs”.`,
      failed: t`The browser’s storage isn’t working, so your latest work isn’t saved. Drydock keeps trying. To be safe, use Share.`,
      forbidden: t`The browser blocks storage for this page, so a reload resets the cluster.`,
    }) as const,
);

/** `progress` is that of a replay, whose own note waits behind this one. */
export function RunLine({ progress }: { readonly progress?: ReactNode }) {
  // A new run would open the same lab outside the assignment, where it doesn't count.
  const isInAssignment = useLab(isAssigned);
  const isInLab = useLab((s) => s.isStarted && !s.isDetached && s.lab.id !== DRAFT);
  const isOnStage = usePage((s) => s.stageOpen);
  const isIdle = useIdle((s) => s.isIdle);
  const underway = useSeek((s) => s.underway);
  const { refusal, refusalRead, wentOn, isCopy } = useRuns();
  const [isAfterRun, setAfterRun] = useState(hasLeftRun);
  const isUnused = useCommands(() => linesTyped() === 0);
  if (isIdle) {
    return (
      <Line rank="urgent">
        <p>{t`Paused after an hour of inactivity. Press a key or click to resume.`}</p>
        <button type="button" onClick={keepRunning}>{t`Keep it running`}</button>
      </Line>
    );
  }
  if (refusal && !refusalRead) {
    return (
      <Line rank="urgent" close={() => dismissRefusal()}>
        <p>{REFUSALS[refusal]}</p>
      </Line>
    );
  }
  if (isAfterRun && isUnused && !isOnStage) {
    return (
      <Line close={() => setAfterRun(false)}>
        <p>{t`Your old run is kept in My runs.`}</p>
      </Line>
    );
  }
  if (!wentOn || isOnStage) return null;
  return (
    <Line close={() => dismissResumed()}>
      <p>
        {underway ? t`Restoring your run from ${wentOn}…` : t`Restored your run from ${wentOn}.`}{' '}
        {isCopy && t`It is open in another tab, so your changes here go to a copy.`}
        {progress}
      </p>
      {isInLab && !isInAssignment && (
        <button type="button" onClick={startOver}>{t`Start over`}</button>
      )}
      {!isInLab && <button type="button" onClick={startNewRun}>{t`Start a new run`}</button>}
    </Line>
  );
}

interface LineProps {
  readonly children: ReactNode;
  readonly close?: () => void;
  readonly rank?: 'urgent' | 'usual';
}

function Line({ children, close, rank = 'usual' }: LineProps) {
  return (
    // A click must not take focus from the terminal.
    <Note
      className="run-line"
      rank={rank}
      role="status"
      onMouseDown={(event) => event.preventDefault()}
    >
      {children}
      {close && (
        <button type="button" aria-label={t`Dismiss this notice`} onClick={close}>
          <X size={14} aria-hidden />
        </button>
      )}
    </Note>
  );
}
