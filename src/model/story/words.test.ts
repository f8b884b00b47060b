import { expect, test } from 'vitest';
import { statementText } from './words';

test('tasks and their nodes are listed in the same order', () => {
  const [names, nodes] = [
    ['web.7', 'web.6'],
    ['node2', 'node4'],
  ];
  expect(statementText({ fact: { kind: 'task-running' }, names, nodes })).toBe(
    'New web.6 and web.7 start on node4 and node2',
  );
});
