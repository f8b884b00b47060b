/**
 * Parser for the diagrams in labs. Each line is a row of boxes, written as `name (note): item, item`.
 * Boxes are separated by ` | `, by an arrow (` -> `), or by a labeled arrow (` -label-> `).
 * Untranslated: its messages are for lab authors.
 */
import type { PictureBox } from '../lab/lab.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';

const BETWEEN = / (\||->|-[^ >-][^>|]{0,40}?->) /;
const BOX = /^([^(]*?)(?: \(([^()]*)\))?(?:: (.*))?$/;
const ROWS_MAX = 20;
const LINE_MAX = 200;

export function readPicture(
  { line, lines }: Pick<Block, 'line' | 'lines'>,
  problems: Problems,
): PictureBox[][] {
  const rows = lines.flatMap((text, i) =>
    text.trim() === '' ? [] : { text: text.trim(), at: line + 1 + i },
  );
  if (rows.length === 0) problems.error(line, 'this picture block is empty: add at least one box');
  if (rows.length > ROWS_MAX || rows.some(({ text }) => text.length > LINE_MAX)) {
    problems.error(
      line,
      `this picture is too large: the limit is ${ROWS_MAX} lines of ${LINE_MAX} characters`,
    );
    return [];
  }
  return rows.map(({ text, at }) =>
    text.split(BETWEEN).flatMap((piece, i, pieces): PictureBox[] => {
      if (i % 2 === 1) return [];
      const [, name = '', note = '', holds = ''] = BOX.exec(piece.trim()) ?? [];
      if (name === '')
        problems.error(
          at,
          `a box must have the form "name (note): contents", but this one is: ${piece}`,
        );
      const before = pieces[i - 1] ?? '|';
      const arrow = before === '|' ? {} : { arrow: before.slice(1, -2) };
      return [
        { ...arrow, name, note, holds: holds.split(',').flatMap((word) => word.trim() || []) },
      ];
    }),
  );
}
