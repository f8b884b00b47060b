/** The beats of one command's story, and the user's choice of one, which rewinds to its moment. */
import { useEffect, useState } from 'react';
import type { Beat } from '../../../model/index.ts';
import { withoutReason } from '../../../model/story/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useAstray } from '../../lab-state/astray-store.ts';
import { isBusy } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { CommandRecord } from '../../state/command-store.ts';
import { seekTo, seekToPresent, usePastTime, useSeek, type Present } from '../../state/seek.ts';
import type { TimeRange } from '../../state/time-range.ts';
import { useBeats } from '../../state/use-beats.ts';
import { useFocus } from '../../views/focus/use-focus.ts';

export interface StoryProps {
  readonly command: CommandRecord;
  /** The timeline's range, on which each beat gets a dot. */
  readonly range?: TimeRange | undefined;
  /** The state before a rewind, whose story stays. */
  readonly present: Present | undefined;
}

export function useStory({ command, present }: StoryProps) {
  // A command can succeed and still be a slip in the lab's step.
  const isAstray = useAstray((id) => id === command.id);
  const hasReasons = useHelp('reasons');
  const told = useBeats(command, present);
  const beats = (hasReasons ? told : told.map(withoutReason)).map((beat): Beat =>
    isAstray && beat.tone === 'good' ? { ...beat, tone: 'plain' } : beat,
  );
  const pastTime = usePastTime();
  const now = present && pastTime;
  const [chosen, setChosen] = useChoice();
  useFocus(beats[chosen ?? -1]?.objects);
  const leave = () => {
    setChosen(undefined);
    if (useSeek.getState().underway || pastTime !== undefined) void seekToPresent();
  };
  const choose = (index: number) => {
    const { at, isOutcome } = beats[index]!;
    if (index === chosen || (present && isOutcome)) return leave();
    if (!isOutcome && at !== undefined && host().can.rewind && !isBusy()) void seekTo(at);
    setChosen(index);
  };
  return { beats, chosen, now, choose, leave };
}

/** The index of the beat that the user chose. It lasts until the time moves on from that moment. */
function useChoice() {
  const [chosen, setChosen] = useState<number>();
  useEffect(() => {
    const stops = [
      useSeek.subscribe((s, before) => s.target === before.target || setChosen(undefined)),
      useCluster.subscribe(({ clock }, before) => {
        if (before.clock.paused && !clock.paused) setChosen(undefined);
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
  return [chosen, setChosen] as const;
}
