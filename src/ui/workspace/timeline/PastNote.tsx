/** Notes that say that the page shows the past, or that the run has branched. Each has the way back. */
import { X } from 'lucide-react';
import type { MouseEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import { dismissBranch, returnTo, useBranches } from '../../state/branches.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { seekToPresent, useSeek } from '../../state/seek.ts';
import { formatSpan } from '../../state/virtual-time.ts';

/** A branch is announced for this many commands. */
const COMMANDS_SHOWN = 2;

/** A click leaves the focus in the terminal. */
const keepFocus = (event: MouseEvent) => event.preventDefault();

export function PastNote() {
  const rewoundTo = useSeek((s) => s.rewoundTo);
  // A run that is being loaded passes through its past, but the user isn't looking at that.
  const isLoading = useSeek((s) => s.underway && !s.present);
  const span = useCluster(({ clock, knownUntil = 0 }) => {
    const behindUs = knownUntil - Math.max(clock.now, rewoundTo);
    return behindUs > 0 ? formatSpan(behindUs) : undefined;
  });
  if (span === undefined || isLoading) return null;
  return (
    <div
      className="time-note"
      title={t`Resume to replay the same events, or do something new to start a branch.`}
    >
      {/* A screen reader would otherwise read every second of a replay. */}
      <span aria-live="off">{t`You’re ${span} in the past`}</span>
      <button
        type="button"
        className="time-back"
        onMouseDown={keepFocus}
        onClick={() => void seekToPresent()}
      >{t`Back to now`}</button>
    </div>
  );
}

export function BranchNote() {
  const branch = useBranches((s) => s.announced);
  // After that, the menu of branches is enough.
  const hasMovedOn = useCommands(
    (s) => branch && s.commands.filter(({ at }) => at >= branch.leftAt).length > COMMANDS_SHOWN,
  );
  if (!branch || hasMovedOn) return null;
  return (
    <div className="time-note">
      <span>{t`You started a new branch. The original is kept.`}</span>
      <button
        type="button"
        className="time-back"
        onMouseDown={keepFocus}
        onClick={() => void returnTo(branch)}
      >{t`Back to the original`}</button>
      <button
        type="button"
        aria-label={t`Dismiss this notice`}
        onMouseDown={keepFocus}
        onClick={dismissBranch}
      >
        <X size={14} aria-hidden />
      </button>
    </div>
  );
}
