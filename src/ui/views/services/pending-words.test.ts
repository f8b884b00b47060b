import { expect, test } from 'vitest';
import { pendingBecause } from './pending-words.ts';

test("rewords the scheduler's reasons", () => {
  expect(
    pendingBecause(
      'no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)',
    ),
  ).toBe('Constraints rule out 2 nodes. 1 node is down, drained or paused.');
  expect(pendingBecause('no suitable node (insufficient resources on 3 nodes)')).toBe(
    'There is not enough CPU or memory on 3 nodes.',
  );
  expect(pendingBecause('No such image: nope:1')).toBe('No such image: nope:1');
});

test('names the constraints', () => {
  const error = 'no suitable node (scheduling constraints not satisfied on 3 nodes)';
  expect(pendingBecause(error, ['a==1'])).toBe('The constraint a==1 rules out 3 available nodes.');
  expect(pendingBecause(error, ['a==1', 'b!=2'])).toBe(
    'The constraints a==1, b!=2 rule out 3 nodes.',
  );
});
