/** Notices about what the page is waiting for, and recovery from an unresponsive cluster. */
import { useEffect } from 'react';
import { t } from '../../i18n/index.ts';
import { Note } from '../kit/Note.tsx';
import { repetitionWords, useWaiting, watchCluster } from './waiting.ts';
import './waiting.css';
import { canGoBack, goBack, reopen, watchOver } from '../runs/way-back.ts';

export function StallNotice() {
  const waiting = useWaiting();
  useEffect(watchOver, []);
  useEffect(watchCluster, []);
  if (waiting.for !== 'a computation') return null;
  return (
    <p className="app-notice" role="status">
      {t`The cluster hasn’t responded for ${waiting.seconds} s. A node is busy with a long computation, which even Ctrl-C can’t interrupt.`}
      <WayBack />
    </p>
  );
}

/** An overlay, because resizing the terminals would add an input to the run. */
export function WaitingNote() {
  const waiting = useWaiting();
  return (
    <div className="waiting" role="status">
      {waiting.for === 'the start' && <Note rank="minor">{t`Starting the nodes…`}</Note>}
      {waiting.for === 'a check' && <Note rank="minor">{t`Running checks on a copy…`}</Note>}
      {waiting.for === 'a repetition' && (
        <Note rank="minor">
          <ReplayProgress />
        </Note>
      )}
    </div>
  );
}

export function ReplayProgress() {
  const waiting = useWaiting();
  if (waiting.for !== 'a repetition') return null;
  return (
    <span className="replay-progress">
      {repetitionWords(waiting.at, waiting.until)}
      {waiting.at !== undefined && (
        <progress value={waiting.at} max={waiting.until} aria-label={t`Replay progress`} />
      )}
    </span>
  );
}

export function WayBack() {
  if (!canGoBack()) return null;
  return (
    <>
      <button type="button" onClick={() => void goBack()}>{t`Undo the last command`}</button>
      <button
        type="button"
        onClick={() => void reopen()}
      >{t`Reload and restore the cluster`}</button>
    </>
  );
}
