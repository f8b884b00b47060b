/** Unit tests for the Gossip picture: member states, rumors, message timing and layout. */
import { expect, test } from 'vitest';
import type { Flight } from '../../../host';
import { layOut, lineBetween, wallOn } from './layout';
import { countdownOf, viewerOf } from './members';
import { gossipOf } from './model';
import { hearersShown, latestRumor, timesOf } from './rumor';
import { SECOND, addressOf, cutOff, nodesOf, viewer, factsOf } from './testdata/cluster';
import { tripsOf } from './trips';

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
  expect(gossipOf(factsOf(NODES, links), viewers, 'node3').nodes[2]!.entry?.state).toBe('alive');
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
  expect(gossipOf(facts, viewers, 'node1').rumor?.about.state).toBe('dead');
});

test('a higher incarnation refutes a death', () => {
  const viewers = [viewer('node1', { state: 'dead' }), viewer('node2', { incarnation: 2 })];
  expect(gossipOf(factsOf(NODES), viewers).nodes[2]!.entry?.state).toBe('alive');
});

test('the latest rumor lists its hearers in order, and is drawn in slow motion', () => {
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
  expect([8.5, 9.1].map((s) => hearersShown(rumor, s * SECOND).length)).toEqual([1, 2]);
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

test('the messages of an indirect probe are drawn one after another', () => {
  const hops = ['a b ping for', 'b c ping', 'c b ack', 'b a ack for'];
  const flights = hops.map((hop, id): Flight => {
    const ends = { from: hop[0]!, to: hop[2]!, sentAt: 200 * id, arrivesAt: 200 * (id + 1) };
    return { id, channel: 'gossip', label: hop.slice(4), cause: 0, ...ends };
  });
  expect(tripsOf(flights, SECOND)).toMatchObject(
    hops.map((_, i) => ({ startsAt: i * SECOND, isIndirect: true })),
  );
});

test.each([
  [3, 563, 290, 'disc'],
  [7, 563, 290, 'disc'],
  [25, 563, 290, 'pill'],
  [25, 370, 330, 'pill'],
  [300, 563, 290, 'dot'],
])('%i nodes fit in %i by %i, also with a partition', (count, width, height, shape) => {
  const names = nodesOf(count).map(({ name }) => name);
  for (const groups of [[names], [names.slice(0, -1), names.slice(-1)]]) {
    const layout = layOut(groups, { width, height });
    const { node } = layout;
    const centers = [...layout.centers.values()];
    expect([layout.shape, centers.length]).toEqual([shape, count]);
    const misplaced = centers.filter(
      (a, i) =>
        Math.abs(2 * a.x - width) > width - node.width + 1 ||
        Math.abs(2 * a.y - height) > height - node.height + 1 ||
        centers.some(
          (b, k) => k < i && Math.abs(a.x - b.x) < node.width && Math.abs(a.y - b.y) < node.height,
        ),
    );
    expect(misplaced).toEqual([]);
    const wall = wallOn(layout, ...lineBetween(layout, names[0]!, names.at(-1)!)!);
    expect(wall !== undefined).toBe(groups.length > 1);
  }
});
