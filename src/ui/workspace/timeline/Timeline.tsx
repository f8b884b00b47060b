/** The timeline below the picture. Requests, the beats of a story and the rewind slider share its time axis. */
import { ZoomIn, ZoomOut } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { observeSize, useSize } from '../../kit/use-size.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { isLabFault } from '../../lab-state/lab-faults.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { useBranches } from '../../state/branches.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { lastChange, useCommands } from '../../state/command-store.ts';
import { TIME_ACTIONS } from '../../state/page-actions.ts';
import { usePage } from '../../state/page-store.ts';
import { noteTimelineHeight } from '../../state/room-store.ts';
import { useCountedFrom, useHasStory, useIsCalm, useOffers } from '../../state/screen-store.ts';
import { useSeek } from '../../state/seek.ts';
import { percentOf, rangeOf, type TimeRange } from '../../state/time-range.ts';
import { WhatHappened } from '../WhatHappened.tsx';
import { Branches } from './Branches.tsx';
import { BranchNote, PastNote } from './PastNote.tsx';
import { labelsOf } from './marks.ts';
import { Scrubber, useRunSoFar } from './Scrubber.tsx';
import { IconButton, TimeControls } from './TimeControls.tsx';
import './timeline.css';

const RequestStrip = lazyPart(() =>
  import('../../views/traffic/RequestStrip.tsx').then((m) => m.RequestStrip),
);

interface Props {
  /** The caption before the first command. */
  readonly first: ReactNode;
  /** The layout of the stage and of embeds: all beats in a row, and no controls, because they have their own. */
  readonly isFixed: boolean;
}

function reportHeight(element: HTMLDivElement) {
  const stop = observeSize(element, () => noteTimelineHeight(element.offsetHeight));
  return () => {
    stop();
    noteTimelineHeight(0);
  };
}

export function Timeline({ first, isFixed }: Props) {
  const isHidden = !useHelp('views');
  const isZoomedOut = usePage((s) => s.showsWholeRun) && !isFixed;
  const isWhole = isZoomedOut || isHidden;
  const offersClock = useOffers('clock');
  const hasRequests = useHasRequests(offersClock);
  // Once needed, the strip stays mounted: a rewind may replay the time before the traffic began.
  const [hasStrip, setHasStrip] = useState(false);
  if (hasRequests && !hasStrip) setHasStrip(true);
  const range = useRange(isWhole, hasStrip);
  // A learner who changed the clock through Search needs the controls to change it back.
  const isGuiding = useLab(isBusy);
  const isAdjusted = useCluster(
    ({ ready, clock }) => ready && ((clock.paused && !isGuiding) || clock.speed !== 1),
  );
  const hasForked = useBranches((s) => s.hasForked === true);
  const canRewind = (useOffers('rewind') || isAdjusted || isZoomedOut || hasForked) && !isFixed;
  const hasClock = (offersClock || canRewind || hasRequests) && !isFixed;
  // A calm screen offers the whole run once the learner pauses or rewinds.
  const isCalm = useIsCalm();
  const Zoom = isWhole ? ZoomIn : ZoomOut;
  const hasError = usePage((s) => s.errorMessage !== '');
  const hasWords = useHasStory() || isFixed || isWhole || hasError;
  const isRewound = useSeek((s) => s.present !== undefined);
  if (!hasWords && !hasClock) return null;
  return (
    <div
      ref={reportHeight}
      className="timeline"
      data-words={hasWords}
      data-whole={isWhole}
      role="group"
      aria-label={t`Timeline`}
      data-fixed={isFixed}
    >
      <div className="timeline-note" role="status">
        {(canRewind || isRewound) && <PastNote />}
        {canRewind && <BranchNote />}
      </div>
      {hasClock && <TimeControls canRewind={canRewind} />}
      {canRewind && <Scrubber range={range} />}
      {hasStrip && !isHidden && (
        <Boundary name={t`The request strip`} isHidden>
          <RequestStrip range={range} isBrief={!isFixed} />
        </Boundary>
      )}
      {canRewind && (
        <div className="timeline-end">
          <Branches />
          {!isHidden && (
            <IconButton action={TIME_ACTIONS.zoom} data-idle={isCalm && !isAdjusted && !isWhole}>
              <Zoom size={15} aria-hidden />
            </IconButton>
          )}
        </div>
      )}
      {isWhole && <Commands range={range} />}
      {!isWhole && hasWords && (
        <div className="timeline-story">
          <Boundary name={t`The story`} isHidden>
            <WhatHappened first={first} range={range} isBrief={!isFixed} />
          </Boundary>
        </div>
      )}
    </div>
  );
}

function useHasRequests(offersClock: boolean): boolean {
  const countedFrom = useCountedFrom();
  return useCluster(({ requests }) => {
    if (!requests) return false;
    // Traffic that ended in an earlier step is no reason for a timeline.
    const last = requests.seconds.at(-1)?.second ?? 0;
    return offersClock || requests.rate > 0 || last * SECOND_US >= countedFrom;
  });
}

/** The range starts at the run's latest action even during a rewind, so that it holds still under the pointer. */
function useRange(isWhole: boolean, hasRequests: boolean): TimeRange {
  const done = useCommands((s) => lastChange(s.commands)?.at);
  const later = useSeek((s) => lastChange(s.later.commands)?.at);
  const kept = useSeek((s) => s.present && lastChange(s.present.commands)?.at);
  const rewoundTo = useSeek((s) => s.rewoundTo);
  return useCluster(
    useShallow(({ clock, knownUntil }) => {
      const now = Math.max(clock.now, rewoundTo);
      const latest = kept ?? (knownUntil === undefined ? done : (later ?? done));
      const start = isWhole ? 0 : (latest ?? 0);
      return rangeOf({ start, now, end: Math.max(now, knownUntil ?? 0), hasRequests });
    }),
  );
}

function Commands({ range }: { readonly range: TimeRange }) {
  const { done, commands } = useRunSoFar(range);
  const [ref, size] = useSize();
  const lab = useLab((s) => s.lab);
  const hasViews = useHelp('views');
  const shown = commands.filter((command) => hasViews || !isLabFault(lab, command));
  return (
    <ol ref={ref} className="timeline-commands" aria-label={t`Your commands`}>
      {labelsOf(shown, range, size?.width ?? 1).map(({ command, left, text }) => (
        <li
          key={command.id}
          translate="no"
          data-side={left ? 'left' : 'right'}
          data-later={!done.includes(command)}
          style={{ left: percentOf(range, command.at) }}
          title={`${command.node === '' ? '' : `${command.node}: `}${command.text}`}
        >
          {text}
        </li>
      ))}
    </ol>
  );
}
