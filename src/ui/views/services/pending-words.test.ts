import { expect, test } from 'vitest';
import { pendingBecause } from './pending-words';

test("rewords the scheduler's reasons", () => {
  expect(
    pendingBecause(
      'no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)',
    ),
  ).toBe('constraints rule out 2 nodes; 1 node down, drained or paused');
  expect(pendingBecause('no suitable node (insufficient resources on 3 nodes)')).toBe(
    'not enough CPU or memory on 3 nodes',
  );
  expect(pendingBecause('No such image: nope:1')).toBe('No such image: nope:1');
});
