import { expect, test } from 'vitest';
import type { TimerFacts } from '../../../model/index.ts';
import { leastText } from '../marks/Dial.tsx';
import { timerWords } from './timer-words.ts';

test('one node’s suspicion names that node at every width', () => {
  const timer: TimerFacts = {
    id: 'suspicion node2',
    kind: 'suspicion',
    on: { type: 'node', id: 'node2', name: 'node2' },
    by: 'node4',
    countdown: { startedAt: 0, endsAt: 20e6 },
  };
  const { label, short } = timerWords(timer, 0);
  expect([label, short, leastText(timer, 0)]).toEqual([
    'node4',
    'node4 drops it in 20 s',
    'node4: 20 s',
  ]);
});
