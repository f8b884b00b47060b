/** Says what the page waits for, and offers the way back from a cluster that hears nobody. */
import { useEffect } from 'react';
import { repetitionWords, useWaiting, watchCluster } from './waiting';
import './waiting.css';
import { canGoBack, goBack, reopen, watchOver } from './way-back';

export function StallNotice() {
  const waiting = useWaiting();
  useEffect(watchOver, []);
  useEffect(watchCluster, []);
  if (waiting.for !== 'a computation') return null;
  return (
    <p className="app-notice" role="status">
      Nothing has been heard of the cluster for {waiting.seconds} s: a machine is at one long
      computation, and not even Ctrl-C reaches it until that is done.
      <WayBack />
    </p>
  );
}

/** Over the page, not in it: terminals of another size would be something new in the run. */
export function WaitingNote() {
  const waiting = useWaiting();
  return (
    <div className="waiting" role="status">
      {waiting.for === 'the start' && <p className="corner-note">The machines start</p>}
      {waiting.for === 'a repetition' && (
        <p className="corner-note">
          {repetitionWords(waiting.at, waiting.until)}
          <progress value={waiting.at} max={waiting.until} aria-label="Repeated so far" />
        </p>
      )}
    </div>
  );
}

export function WayBack() {
  if (!canGoBack()) return null;
  return (
    <>
      <button type="button" onClick={() => void goBack()}>
        Go back to before the last line
      </button>
      <button type="button" onClick={() => void reopen()}>
        Start the machines again as they were
      </button>
    </>
  );
}
