import { expect, test } from 'vitest';
import { isRightAnswer } from './answers.ts';

test('a number may have a label from the question', () => {
  const question = { ask: 'What is the PID, if not 1?', choices: [], answers: [], after: '' };
  const typed = ['7', 'PID 7', 'pid: 7', 'PID 1', 'PID 77', 'not 7', '1 or 7', 'port 7'];
  expect(typed.filter((text) => isRightAnswer(question, text, '7\n'))).toEqual(typed.slice(0, 3));
});

const CAPACITY = 'A replica gets 250 ms of CPU time. How many requests can it answer per second?';

test.each([
  [
    CAPACITY,
    '5',
    ['5 per second', '5/s', '5 req/s', '5rps', 'About five requests a second.', '5.0', 'it’s 5'],
    ['5 ms', '5 per minute', '50 per second', 'more than 5', '5 or 6', '5 nodes', '-5', '5/2'],
  ],
  ['How long is the delay?', '30s', ['30 seconds', '30 s', '30'], ['30 ms', '30 minutes', '3s']],
  ['What is the status code?', '200', ['200 OK', 'status 200'], ['not 200', '2000']],
  [
    'Which node runs it?',
    'node2',
    ['on node2', '`node2`', "It's node2", 'Node 2'],
    ['not node2', 'node1', 'Node 22'],
  ],
  ['Is it running or exited?', 'exited', ['it is exited'], ['running exited', 'it']],
  ['Which version?', '1.20', ['"1.20"'], ['1.2']],
])('"%s" is answered by what means %s', (ask, answer, right, wrong) => {
  const question = { ask, choices: [], answers: [answer], after: '' };
  expect([...right, ...wrong].filter((text) => isRightAnswer(question, text))).toEqual(right);
});
