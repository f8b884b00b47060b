/** Notices about what the page is waiting for, and recovery from an unresponsive cluster. */
import { useEffect } from 'react';
import { t } from '../../i18n/index.ts';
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
      {waiting.for === 'the start' && <p className="corner-note">{t`Starting the nodes…`}</p>}
      {waiting.for === 'a check' && <p className="corner-note">{t`Running checks on a copy…`}</p>}
      {waiting.for === 'a repetition' && (
        <p className="corner-note">
          {repetitionWords(waiting.at, waiting.until)}
          {waiting.at !== undefined && (
            <progress value={waiting.at} max={waiting.until} aria-label={t`Replay progress`} />
          )}
        </p>
      )}
    </div>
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
