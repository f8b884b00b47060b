/** What there is to say of this page's run: that it went on, that time stands still, that nothing is kept. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useSeek } from '../state/seek';
import { keepRunning, useIdle } from './idle';
import { useRuns } from './runs-state';
import './runs.css';
import { openTabRun } from './tab-run';

const REFUSALS = {
  full: 'The browser has no room left, so what comes now is not kept. “My runs” can make room.',
  failed:
    'The browser’s storage isn’t working, so your latest work isn’t saved. Drydock keeps trying. To be safe, use Share.',
  forbidden: 'The browser lets this page keep nothing: after a reload the machines begin anew.',
} as const;

export function RunLine() {
  const stands = useIdle((s) => s.stands);
  const underway = useSeek((s) => s.underway);
  const { refusal, refusalRead, wentOn } = useRuns();
  if (stands) {
    return (
      <Line>
        <p>Nobody was here for an hour: time stands still until the next key or click.</p>
        <button type="button" onClick={keepRunning}>
          Keep it running
        </button>
      </Line>
    );
  }
  if (refusal && !refusalRead) {
    return (
      <Line close={() => useRuns.setState({ refusalRead: true })}>
        <p>{REFUSALS[refusal]}</p>
      </Line>
    );
  }
  if (!wentOn) return null;
  return (
    <Line close={() => useRuns.setState({ wentOn: undefined })}>
      <p>
        {underway
          ? `Going on with your run of ${wentOn}.`
          : `This is your run of ${wentOn}, as you left it.`}
      </p>
      <button type="button" onClick={() => openTabRun('fresh')}>
        Start afresh
      </button>
    </Line>
  );
}

function Line({ children, close }: { readonly children: ReactNode; readonly close?: () => void }) {
  return (
    // A click leaves the focus in the terminal.
    <div
      className="run-line corner-note"
      role="status"
      onMouseDown={(event) => event.preventDefault()}
    >
      {children}
      {close && (
        <button type="button" aria-label="Close this line" onClick={close}>
          <X size={14} aria-hidden />
        </button>
      )}
    </div>
  );
}
