/** Which span of time the strip shows, and which of the learner's commands have room for a label. */
import type { CommandRecord } from '../state/command-store';

export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

/** How far the strip reaches, in microseconds: at first a little, later at most three minutes. */
const MIN_SPAN_US = 40_000_000;
const SPAN_US = 180_000_000;
/** The now marker rests here once the run is longer than that, and the rest is room for labels. */
const NOW_AT = 0.88;
/** About the width of a letter, and what a label has around it, in pixels. */
const CHARACTER_PX = 6.6;
const AROUND_PX = 16;
/** From here on they stand to the left of their marks. */
const LEFT_FROM = 0.76;

/** `end` is how far the run is known; the strip moves only to keep `now` on it. */
export function rangeOf(end: number, now = end): TimeRange {
  const span = Math.min(SPAN_US, Math.max(MIN_SPAN_US, end / NOW_AT));
  const last = Math.max(0, end - span * NOW_AT);
  const from = now < last ? Math.max(0, now - span * (1 - NOW_AT)) : last;
  return { from, to: from + span };
}

export interface CommandLabel {
  readonly command: CommandRecord;
  /** Whether the label stands before its mark, so that it does not run into the end. */
  readonly left: boolean;
  /** '' where the one before leaves no room: only the mark is drawn. */
  readonly text: string;
}

/** `width` of the strip in pixels. */
export function labelsOf(
  commands: readonly CommandRecord[],
  range: TimeRange,
  width: number,
): CommandLabel[] {
  const shown = commands.filter((command) => command.at >= range.from);
  const taken: (readonly [number, number])[] = [];
  const labels: CommandLabel[] = [];
  // From the newest back: the newest is the one that has to be read. Looks have no label.
  for (const command of shown.toReversed()) {
    const at = (command.at - range.from) / (range.to - range.from);
    const text = shortLabel(command.text);
    const long = (text.length * CHARACTER_PX + AROUND_PX) / width;
    const left = at > LEFT_FROM || at + long > 1;
    const span = left ? ([at - long, at] as const) : ([at, at + long] as const);
    const room = command.changes && taken.every(([from, to]) => span[1] <= from || span[0] >= to);
    labels.unshift({ command, left, text: room ? text : '' });
    if (room) taken.push(span);
  }
  return labels;
}

/** "docker service create --detach ... nginx" is "service create". */
export function shortLabel(text: string): string {
  const lines = text.split(/[;|&]+/).map((line) => line.trim().replace(/^(do|then|time) /, ''));
  const line = lines.find((one) => /^(docker|chaos|curl) /.test(one)) ?? lines[0]!;
  const words = line.split(/\s+/).filter((word) => word !== '' && !word.startsWith('-'));
  if (words[0] === 'docker') return words.slice(1, 3).join(' ');
  return words.slice(0, 2).join(' ');
}
