/** The part of a run that the timeline shows. */
import { SECOND_US } from '../../lib/base/index.ts';

export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

const MIN_SPAN_US = 20 * SECOND_US;
/** The range grows in steps, so that its marks rarely move. */
const GROWTH = 1.5;

interface Moment {
  /** The start of the story, or 0 for the whole run. */
  readonly start: number;
  readonly now: number;
  /** After a rewind, this is later than `now`. */
  readonly end: number;
  readonly hasRequests: boolean;
}

/** The time from which a story is shown. Earlier requests show what its action changed. */
export const leadOf = (start: number, hasRequests: boolean): number =>
  Math.max(0, start - (hasRequests ? 30 : 1) * SECOND_US);

export function rangeOf({ start, now, end, hasRequests }: Moment): TimeRange {
  const lead = leadOf(start, hasRequests);
  const from = now < lead ? 0 : lead;
  let span = MIN_SPAN_US;
  while (from + span < end) span *= GROWTH;
  return { from, to: from + span };
}

export const percentOf = ({ from, to }: TimeRange, at: number): string =>
  `${Math.min(1, Math.max(0, (at - from) / (to - from))) * 100}%`;
