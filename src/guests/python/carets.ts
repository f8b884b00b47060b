/** The marks under a line of a traceback: what on it went wrong (`Lib/traceback.py`, since 3.11). */
import { PySyntaxError } from './lexer.ts';
import { parsePython } from './parser.ts';
import type { Place } from './tree.ts';

/** A line with marks under `place`, behind the four blanks of a traceback; empty where that is all of the line. */
export function caretsUnder(line: string, place: Place, minor: number): string {
  const code = line.trim();
  const cut = line.length - line.trimStart().length;
  const from = place.column - cut;
  const to = place.endLine === place.line ? place.end - cut : code.length;
  const isCall = place.isCall === true;
  const sign = isCall && minor < 13 ? undefined : place.sign;
  if (from < 0 || (!sign && to - from >= code.length)) return '';
  let marks = '^'.repeat(to - from);
  if (sign) {
    const [first, last] = sign.map((at) => at - cut) as [number, number];
    marks = '~'.repeat(first - from) + '^'.repeat(last - first) + '~'.repeat(to - last);
  }
  return `    ${' '.repeat(from)}${marks}\n`;
}

/** What a statement is at work on, for lines of which there is no more than the text. */
export function placeIn(text: string): Place | undefined {
  try {
    const [statement] = parsePython(text);
    if (statement?.t === 'return' || statement?.t === 'assign' || statement?.t === 'expr')
      return statement.value?.place;
    return undefined;
  } catch (error) {
    if (error instanceof PySyntaxError) return undefined;
    throw error;
  }
}
