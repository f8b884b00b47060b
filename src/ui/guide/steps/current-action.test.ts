import { expect, test } from 'vitest';
import { startLab, type LabProgress } from '../../../labs/index.ts';
import { parseLab } from '../../../labs/texts.ts';
import { currentAction } from './current-action.ts';

const block = (kind: string, text: string) => `~~~${kind}\n${text}\n~~~\n`;
const RUN = block('run', 'ls');
const TASK = block('task', 'Clean up.');
const GOAL = block('check', 'node1 has no containers') + block('solution', 'node1$ pwd');
const ask = (kind: string) => block(kind, 'Well?\n- [ ] yes\n- [x] no');
const MET = { results: [{ done: true, begun: true }] };

function actionOf(parts: string[], progress: Partial<LabProgress> = {}) {
  const lab = parseLab('x', `---\nnodes: 1\n---\n## One\nText.\n${parts.join('')}`);
  return currentAction(lab.steps[0]!, { ...startLab(lab), ...progress });
}

test('the action is the command that the card waits for', () => {
  const parts = [RUN, block('run', 'pwd')];
  expect(actionOf(parts)).toBe(1);
  expect(actionOf(parts, { cards: { open: 0, hold: 'untried', heldAt: 2 } })).toBe(2);
  expect(actionOf(parts, { cards: { open: 0 } })).toBeUndefined();
});

test('a prediction comes before a task, and a question after it', () => {
  expect(actionOf([TASK, ask('predict'), GOAL])).toBe(2);
  expect(actionOf([TASK, ask('predict'), GOAL], { answered: [2] })).toBe(1);
  expect(actionOf([TASK, ask('question'), GOAL])).toBe(1);
  expect(actionOf([TASK, ask('question'), GOAL], MET)).toBe(2);
});

test('a solved task leaves the action to the footer', () => {
  expect(actionOf([TASK, GOAL], MET)).toBeUndefined();
});
