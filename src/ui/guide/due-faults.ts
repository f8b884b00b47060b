/** Faults that a lab schedules for a virtual time. */
import { chaos } from '../state/session';

export interface DueFault {
  /** Virtual microseconds. */
  readonly at: number;
  readonly line: string;
}

/** Injects the faults that are due, and returns the rest. */
export function breakWhatIsDue(due: readonly DueFault[], now: number): readonly DueFault[] {
  for (const { at, line } of due) if (at <= now) void chaos(line);
  return due.filter(({ at }) => at > now);
}
