/** Two texts as one list of unchanged, removed and added lines, for display. */
import { differences } from '../../../lib/base/index.ts';

export interface DiffLine {
  readonly kind: 'same' | 'out' | 'in';
  readonly text: string;
}

export function diffLines(before: string, now: string): DiffLine[] {
  const a = linesOf(before);
  const b = linesOf(now);
  const as = (kind: DiffLine['kind'], lines: string[]) => lines.map((text) => ({ kind, text }));
  const hunks = differences(a, b);
  return [
    ...hunks.flatMap(({ fromA, toA, fromB, toB }, i) => [
      ...as('same', a.slice(hunks[i - 1]?.toA ?? 0, fromA)),
      ...as('out', a.slice(fromA, toA)),
      ...as('in', b.slice(fromB, toB)),
    ]),
    ...as('same', a.slice(hunks.at(-1)?.toA ?? 0)),
  ];
}

function linesOf(text: string): string[] {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
}
