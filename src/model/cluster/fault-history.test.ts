import { expect, test } from 'vitest';
import { faultsAt, withFaults } from './fault-history.ts';
import { modelOf } from './model.ts';

const LINK = { from: 'node1', to: 'node2', cut: true, delayUs: 0, lossPermille: 0 };
const HEALTHY = modelOf({ nodes: [], links: [], screens: {} });
const CUT = modelOf({ nodes: [], links: [LINK], screens: {} });

test('a fault is known for the time that it lasted, until a rewind undoes it', () => {
  const cut = withFaults(withFaults([], 5, HEALTHY), 10, CUT);
  expect(withFaults(cut, 15, CUT)).toBe(cut);
  const healed = withFaults(cut, 20, HEALTHY);
  expect([9, 10, 19, 20].map((at) => faultsAt(healed, at).cuts.length)).toEqual([0, 1, 1, 0]);
  expect(withFaults(healed, 8, HEALTHY)).toEqual([]);
});
