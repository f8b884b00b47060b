/** Compares the model with what a copy of the cluster really does, after random faults. */
import { expect, test } from 'vitest';
import { IS_GATE } from '../../testing/sample.ts';
import { closeCalls, disagreements, play } from './testdata/random-faults.ts';

const MORE_SEEDS = Array.from({ length: 24 }, (_, i) => i + 4);

test('the model agrees with real writes and with docker ps', () => {
  const runs = [...closeCalls(), ...[1, 2, 3].map(play)];
  expect(runs.flatMap(disagreements)).toEqual([]);
  const writes = runs.flat().flatMap((each) => [...each.writes.values()]);
  for (const outcome of [true, false])
    expect(writes.filter((each) => each === outcome).length).toBeGreaterThan(15);
});

test.skipIf(IS_GATE).each(MORE_SEEDS)('the model agrees with seed %i', (seed) =>
  expect(disagreements(play(seed))).toEqual([]),
);
