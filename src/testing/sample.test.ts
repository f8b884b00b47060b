import { expect, test } from 'vitest';
import { shard } from './sample';

const cases = (count: number) => Array.from({ length: count }, (_, i) => `labs/${i}`);
const CASES = cases(55);

test.each([
  [55, 3],
  [55, 24],
  [5, 40],
  [1, 6],
])('consecutive shards run each of %i cases once, one in %i at a time', (count, oneIn) => {
  const turns = Array.from({ length: Math.min(count, oneIn) }, (_, i) => String(1000 + i));
  const shards = turns.map((DRYDOCK_TURN) => shard(cases(count), { oneIn }, { DRYDOCK_TURN }, []));
  expect(shards.flat().sort()).toEqual(cases(count).sort());
  expect(shards.filter((each) => each.length === 0)).toEqual([]);
});

test.each([
  {},
  { DRYDOCK_TURN: '2', DRYDOCK_FULL: '1' },
  { DRYDOCK_TURN: '2', DRYDOCK_SHARE: 'all' },
])('all cases run with %o', (env) => expect(shard(CASES, { oneIn: 9 }, env, [])).toEqual(CASES));

test('a group that rotates in the full suite is complete with DRYDOCK_SHARE=all', () => {
  const sampling = { oneIn: 55, oneInFull: 11 };
  const env = { DRYDOCK_TURN: '0', DRYDOCK_FULL: '1' };
  expect(shard(CASES, sampling, env, [])).toHaveLength(5);
  expect(shard(CASES, sampling, { ...env, DRYDOCK_SHARE: 'all' }, [])).toEqual(CASES);
});

test('DRYDOCK_SHARE=2 selects a different sample', () => {
  const played = (env: object) => shard(CASES, { oneIn: 55 }, { ...env }, []);
  expect(played({ DRYDOCK_TURN: '7' })).toEqual(['labs/7']);
  expect(played({ DRYDOCK_TURN: '7', DRYDOCK_SHARE: '2' })).toEqual(['labs/8']);
  expect(played({ DRYDOCK_SHARE: '3' })).toEqual(['labs/2']);
});

test('changed cases run in every shard', () => {
  const changed = ['labs/2/lab.md', 'labs/31', 'README.md'];
  const played = shard(CASES, { oneIn: 55, pathOf: String }, { DRYDOCK_TURN: '7' }, changed);
  expect(played).toEqual(['labs/2', 'labs/7', 'labs/31']);
});

test('a mistyped setting is rejected instead of running nothing', () => {
  expect(() => shard(CASES, { oneIn: 3 }, { DRYDOCK_SHARE: 'ALL' }, [])).toThrow('whole number');
});
