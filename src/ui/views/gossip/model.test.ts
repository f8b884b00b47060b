/** Unit tests for the Gossip picture: member states and rumors. */
import { expect, test } from 'vitest';
import { countdownOf, viewerOf } from './members.ts';
import { gossipOf } from './model.ts';
import { latestRumor, timesOf } from './rumor.ts';
import { SECOND, addressOf, cutOff, nodesOf, viewer, factsOf } from './testdata/cluster.ts';

const NODES = nodesOf(3);
const suspect = (endsAt: number) =>
  ({ state: 'suspect', suspicion: { endsAt, accusers: [], needed: 1 } }) as const;

test('a node has the state that the largest partition lists, with the first timeout to expire', () => {
  const viewers = [
    viewer('node1', suspect(9 * SECOND)),
    viewer('node2', suspect(7.5 * SECOND)),
    viewer('node3', {}),
  ];
  const links = cutOff('node3', NODES);
  const { partitions, nodes } = gossipOf(factsOf(NODES, links), viewers);
  expect(partitions).toEqual([['node1', 'node2'], ['node3']]);
  expect(countdownOf(nodes[2]!.entry, 4 * SECOND)).toBe('3.5 s');
});

test('the rumor comes from the partition whose states are shown', () => {
  const viewers = [
    viewer('node1', { state: 'dead', heardAt: 8 * SECOND }),
    viewer('node2', {}),
    viewer('node3', {}),
    viewer('node4', { state: 'dead', heardAt: 9 * SECOND }),
    viewer('node5', {}),
  ];
  const nodes = nodesOf(5);
  const minority = ['node1', 'node4'];
  const others = nodes.filter(({ name }) => !minority.includes(name));
  const facts = factsOf(
    nodes,
    minority.flatMap((name) => cutOff(name, others)),
  );
  expect(gossipOf(facts, viewers).rumor?.about.state).toBe('alive');
});

test('a higher incarnation refutes a death', () => {
  const viewers = [viewer('node1', { state: 'dead' }), viewer('node2', { incarnation: 2 })];
  expect(gossipOf(factsOf(NODES), viewers).nodes[2]!.entry?.state).toBe('alive');
});

test('the latest rumor lists its hearers in order', () => {
  const rumor = latestRumor([
    viewer('node1', { state: 'dead', heardAt: 8.2 * SECOND, heardFrom: addressOf('node2') }),
    viewer('node2', { state: 'dead', heardAt: 8 * SECOND }),
    viewer('node4', {}),
  ])!;
  expect(rumor).toMatchObject({
    about: { address: addressOf('node3'), state: 'dead' },
    audience: 3,
  });
  expect(rumor.hearers.map(({ name }) => name)).toEqual(['node2', 'node1']);
  expect(timesOf(rumor)!.map((seconds) => Math.ceil(5 * seconds))).toEqual([0, 1]);
});

test('real engines have a rumor, but no timings', () => {
  const viewers = (['dead', 'alive'] as const).map((state, i) =>
    viewerOf(NODES[i]!, { members: [{ name: 'c', address: addressOf('node3'), state }] }),
  );
  const { rumor, nodes } = gossipOf(factsOf(NODES), viewers);
  expect(nodes.map(({ entry }) => entry?.state)).toEqual(['alive', 'alive', 'dead']);
  expect(rumor).toMatchObject({ hearers: [{ name: 'node1' }], audience: 2 });
  expect(timesOf(rumor!)).toBeUndefined();
});
