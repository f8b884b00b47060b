import { expect, test } from 'vitest';
import { isRightAnswer } from './answers';

test('a number may have a label from the question', () => {
  const question = { ask: 'What is the PID, if not 1?', choices: [], answers: [], after: '' };
  const typed = ['7', 'PID 7', 'pid: 7', 'PID 1', 'PID 77', 'not 7', '1 or 7', 'port 7'];
  expect(typed.filter((text) => isRightAnswer(question, text, '7\n'))).toEqual(typed.slice(0, 3));
});
