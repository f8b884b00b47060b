/** The command labels that fit on the timeline. */
import { codeWidth } from '../../kit/measure-text.ts';
import type { CommandRecord } from '../../state/command-store.ts';
import type { TimeRange } from '../../state/time-range.ts';

/** A label's padding. */
const AROUND_PX = 16;
/** Beyond this fraction of the width, labels go to the left of their marks. */
const LEFT_FROM = 0.76;

export interface CommandLabel {
  readonly command: CommandRecord;
  /** Whether the label is to the left of its mark, so that it isn't cut off. */
  readonly left: boolean;
  /** Empty if a newer label is in the way. */
  readonly text: string;
}

/** `width` is the timeline's width in pixels. */
export function labelsOf(
  commands: readonly CommandRecord[],
  range: TimeRange,
  width: number,
): CommandLabel[] {
  const shown = commands.filter((command) => command.changes);
  const taken: (readonly [number, number])[] = [];
  const labels: CommandLabel[] = [];
  // Newer commands get their labels first.
  for (const command of shown.toReversed()) {
    const at = (command.at - range.from) / (range.to - range.from);
    const text = shortLabel(command);
    const long = (codeWidth(text) + AROUND_PX) / width;
    const left = at > LEFT_FROM || at + long > 1;
    const span = left ? ([at - long, at] as const) : ([at, at + long] as const);
    const fits = taken.every(([from, to]) => span[1] <= from || span[0] >= to);
    labels.unshift({ command, left, text: fits ? text : '' });
    if (fits) taken.push(span);
  }
  return labels;
}

/** Shortens "docker service create --detach ... nginx" to "service create". */
function shortLabel({ text, facts }: CommandRecord): string {
  const { docker = [], writes = [], faults = [], requests = [] } = facts ?? {};
  const call = docker.findLast(({ at }) => at <= (writes[0]?.at ?? Infinity));
  if (faults[0]) return `chaos ${faults[0].verb}`;
  if (requests[0] && writes.length === 0) return requests[0].program;
  return call?.command || text.split(/\s+/, 2).join(' ');
}
