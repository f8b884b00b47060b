import { expect, test } from 'vitest';
import { sample } from './sample.ts';

const CASES = [0, 1, 2, 3, 4, 5, 6];

test('a file that is run by itself has all its cases', () => {
  expect(sample(CASES, 3, {})).toEqual(CASES);
});

test.each([
  [3, {}, [0, 3, 6]],
  [1, {}, CASES],
  [99, {}, [0]],
  [3, { DRYDOCK_TURN: '7' }, [1, 4]],
  [99, { DRYDOCK_TURN: '9' }, [2]],
])('the gate has one in %i with %j', (oneIn, env, gate) => {
  expect(sample(CASES, oneIn, { ...env, DRYDOCK_CASES: 'gate' })).toEqual(gate);
});

test('a mistyped setting is refused', () => {
  const env = { DRYDOCK_CASES: 'gate', DRYDOCK_TURN: 'all' };
  expect(() => sample(CASES, 3, env)).toThrow('whole number');
});
