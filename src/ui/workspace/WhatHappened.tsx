/** The story of the user's last action, or an error message. */
import type { ReactNode } from 'react';
import { translated } from '../../i18n/index.ts';
import { lazyPart } from '../errors/lazy-part.tsx';
import { toldCommand, useCommands } from '../state/command-store.ts';
import { usePage } from '../state/page-store.ts';
import { useCountedFrom } from '../state/screen-store.ts';
import { usePastTime, useSeek } from '../state/seek.ts';
import { leadOf, type TimeRange } from '../state/time-range.ts';

const StoryRow = lazyPart(() => import('./story/StoryRow.tsx').then((m) => m.StoryRow));
const StoryLine = lazyPart(() => import('./story/StoryLine.tsx').then((m) => m.StoryLine));

interface Props {
  /** Shown before the first action. */
  readonly first: ReactNode;
  readonly range?: TimeRange;
  /** Shows one sentence instead of a row of them. */
  readonly isBrief?: boolean;
}

export function WhatHappened({ first, range, isBrief }: Props) {
  const from = useCountedFrom();
  const live = useCommands((s) => toldCommand(s.commands));
  const present = useKeptPresent();
  const told = present ? toldCommand(present.commands) : live;
  const command = told && told.at >= from ? told : undefined;
  const error = usePage((s) => s.errorMessage);
  const isSeeking = useSeek((s) => s.underway);
  if (error !== '')
    return (
      <p className="because" role="alert">
        {translated(error)}
      </p>
    );
  // During a replay, the run's commands aren't known yet.
  if (!command) return isSeeking ? null : first;
  const Story = isBrief ? StoryLine : StoryRow;
  return <Story key={command.id} command={command} range={range} present={present} />;
}

/** A rewind keeps the story, unless it goes back so far that earlier commands have their turn. */
function useKeptPresent() {
  const present = useSeek((s) => s.present);
  const now = usePastTime();
  const told = present && toldCommand(present.commands);
  if (!told || now === undefined) return undefined;
  return now >= leadOf(told.at, present.cluster.requests !== undefined) ? present : undefined;
}
