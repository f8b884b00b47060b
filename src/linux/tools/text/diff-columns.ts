/** `diff -y`: both files side by side. Models diffutils `side.c` for a width of 130 columns. */
import type { Hunk } from '../../../lib/base/index.ts';

const WIDTH = 130;
const TAB = 8;
/** The column where the right half starts, and the width of each half. */
const OFFSET = Math.floor((WIDTH + TAB + 3) / (2 * TAB)) * TAB;
const HALF = Math.min(OFFSET - 3, WIDTH - OFFSET);

/** Pads with tabs as far as possible, then spaces. */
function blanks(from: number, to: number): string {
  let at = from;
  let out = '';
  for (let next = at + TAB - (at % TAB); next <= to; next += TAB) {
    out += '\t';
    at = next;
  }
  return out + ' '.repeat(Math.max(0, to - at));
}

/** Returns the part of a line that fits in one half of the side-by-side output, and its width in columns. */
function half(line: string, start: number): readonly [string, number] {
  let out = '';
  let column = 0;
  for (const ch of line) {
    const next = ch === '\t' ? column + TAB - (column % TAB) : column + 1;
    if (next > HALF) break;
    out += ch === '\t' ? blanks(start + column, start + next) : ch;
    column = next;
  }
  return [out, column];
}

function row(left: string | undefined, mark: string, right: string | undefined): string {
  let [out, column] = left === undefined ? ['', 0] : half(left, 0);
  if (mark !== ' ') {
    const middle = Math.floor((HALF + OFFSET - 1) / 2);
    out += blanks(column, middle) + mark;
    column = middle + 1;
  }
  if (right !== undefined && right !== '') out += blanks(column, OFFSET) + half(right, OFFSET)[0];
  return `${out}\n`;
}

export function sideBySide(
  a: readonly string[],
  b: readonly string[],
  hunks: readonly Hunk[],
  onlyChanges: boolean,
): string {
  let out = '';
  let at = 0;
  const end = { fromA: a.length, toA: a.length, fromB: b.length, toB: b.length };
  for (const { fromA, toA, fromB, toB } of [...hunks, end]) {
    const shift = fromB - fromA;
    if (!onlyChanges) for (let i = at; i < fromA; i++) out += row(a[i], ' ', b[i + shift]);
    const count = Math.max(toA - fromA, toB - fromB);
    for (let i = 0; i < count; i++) {
      const left = fromA + i < toA ? a[fromA + i] : undefined;
      const right = fromB + i < toB ? b[fromB + i] : undefined;
      out += row(left, left === undefined ? '>' : right === undefined ? '<' : '|', right);
    }
    at = toA;
  }
  return out;
}
