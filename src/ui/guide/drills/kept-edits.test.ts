import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { editedPaths, leftByDrill, withoutDrill } from './kept-edits.ts';

const file = (path: string, text: string) => ({ path, mode: 0o644, data: encodeUtf8(text) });

test('only the learner’s changes count as edits', () => {
  const before = [file('a', '1'), file('b', '1'), file('c', '1'), file('d', '1')];
  const after = [file('a', '2'), file('b', '1'), file('c', '1'), file('made', '1')];
  const happening = { start: { at: 0, input: 0, due: [] }, ...leftByDrill(before, after) };
  expect(editedPaths(happening, after)).toEqual([]);
  const now = [file('a', '2'), file('b', '3'), file('new', '1')];
  expect(editedPaths(happening, now)).toEqual(['b', 'new', 'c']);
});

test.each([
  ['another line', 'ONE\ntwo\ndrill\n', 'ONE\ntwo\n'],
  ['the line beside the drill’s', 'one\nTWO\ndrill\n', 'one\nTWO\n'],
  ['the drill’s line', 'one\ntwo\nDRILL\n', undefined],
])('an edit of %s is kept without the drill’s, or not at all', (_, own, kept) => {
  const result = withoutDrill(file('a', 'one\ntwo\n'), 'one\ntwo\ndrill\n', file('a', own));
  expect(result && decodeUtf8(result.data)).toBe(kept);
});
