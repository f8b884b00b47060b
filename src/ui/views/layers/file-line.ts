/** The files that fit in one line, and their widths. */

export interface Candidate {
  readonly path: string;
  /** The width of its label, and that of its bytes to scale. */
  readonly label: number;
  readonly bar: number;
}

const GAP = 3;

/**
 * The widths by path, for candidates in order of importance. A large file gives up some of its bar before it, or
 * any other file, is left out.
 */
export function fitLine(candidates: readonly Candidate[], room: number): Map<string, number> {
  const shown = new Map<string, Candidate>();
  let left = room;
  let excess = 0;
  for (const file of candidates) {
    if (shown.has(file.path) || (file.label > left && shown.size > 0)) continue;
    shown.set(file.path, file);
    left -= file.label + GAP;
    excess += Math.max(0, file.bar - file.label);
  }
  const share = Math.min(1, Math.max(0, left) / (excess || 1));
  return new Map(
    [...shown].map(([path, { label, bar }]) => [path, label + share * Math.max(0, bar - label)]),
  );
}
