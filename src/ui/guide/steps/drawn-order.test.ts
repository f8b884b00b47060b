import { expect, test } from 'vitest';
import { cardsOf } from '../../../labs/index.ts';
import { parseLab } from '../../../labs/texts.ts';
import { drawnOrder, goalsPlace } from './drawn-order.ts';

const block = (kind: string, text: string) => `~~~${kind}\n${text}\n~~~\n`;
const TASK = block('task', 'Clean up.');
const ask = (kind: string) => block(kind, 'Well?\n- [ ] yes\n- [x] no');
const stepOf = (...parts: string[]) =>
  parseLab('x', `---\nnodes: 1\n---\n## One\nText.\n${parts.join('')}`).steps[0]!;

test.each([
  ['before its task', [TASK, ask('predict')], [0, 2, 1]],
  ['above its own command', [TASK, ask('predict'), block('run', 'ls')], [0, 1, 2, 3]],
  ['unlike a question', [TASK, ask('question')], [0, 1, 2]],
])('a prediction is drawn %s', (_, parts, order) => {
  const step = stepOf(...parts);
  expect(drawnOrder(step, cardsOf(step)[0]!)).toEqual(order);
});

test('a challenge keeps its task above the prediction', () => {
  const step = stepOf(TASK, ask('predict'));
  expect(drawnOrder(step, cardsOf(step)[0]!, { isTaskFirst: true })).toEqual([0, 1, 2]);
});

test('a remark after a task stands with it, above the goals', () => {
  expect(goalsPlace(stepOf(TASK, 'Flask takes a moment.\n'), 1, 3)).toBe(2);
  expect(goalsPlace(stepOf(TASK, 'Then:\n', block('run', 'ls')), 1, 4)).toBe(1);
});
