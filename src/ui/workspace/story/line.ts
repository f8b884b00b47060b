/** The parts of a story that fit on the timeline's one line. */
import type { Beat } from '../../../model/index.ts';
import { percentOf, type TimeRange } from '../../state/time-range.ts';

/** The outcome, with a failure first, or else the latest event. `now` is set after a rewind. */
export function currentBeat(beats: readonly Beat[], now: number | undefined): Beat | undefined {
  if (now !== undefined)
    return beats.findLast(({ at = Infinity, isOutcome }) => at <= now && !isOutcome);
  return beats.find(({ isOutcome, why }) => isOutcome && why) ?? beats.at(-1);
}

/** Events that are close in time are moved apart by `--mark-gap`, so that each can be pointed at. */
export function marksOf(beats: readonly Beat[], range: TimeRange) {
  const timed = beats
    .flatMap((beat, index) =>
      beat.at === undefined || beat.isOutcome ? [] : { beat, index, at: beat.at },
    )
    .sort((a, b) => a.at - b.at);
  return timed.map((mark, i) => {
    // They move back, because the slider's handle is just after the latest.
    // untranslated: CSS
    const latest = timed
      .slice(i)
      .map(({ at }, n) => `${percentOf(range, at)} - ${n} * var(--mark-gap)`);
    // untranslated: CSS
    return { ...mark, left: `max(${i} * var(--mark-gap), min(${latest.join()}))` };
  });
}
