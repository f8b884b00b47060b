import { expect, test } from 'vitest';
import { statementText } from './words.ts';

test('tasks and their nodes are listed in the same order', () => {
  const names = ['web.7', 'web.6'];
  const nodes = ['node2', 'node4'];
  expect(statementText({ fact: { kind: 'task-running' }, names, nodes })).toBe(
    'New web.6 and web.7 start on node4 and node2',
  );
});

test('a range of names doesn’t read as a destination', () => {
  const fact = { kind: 'entry-stored', index: 40 } as const;
  expect(statementText({ fact, names: ['node3', 'node2', 'node4'] })).toBe(
    'Entry 40 is replicated to node2 through node4',
  );
});
