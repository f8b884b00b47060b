/** Tests chaos commands on racks and zones, with the network of 1,000 nodes but without running them. */
import { expect, it } from 'vitest';
import { isLarge } from '../../../api/index.ts';
import { Deliveries } from '../agenda.ts';
import { Chaos } from './chaos.ts';
import { Network } from '../network.ts';
import { nodeName } from '../scenario.ts';

const NOTHING_RUNS = (['engine', 'swarm'] as const).map((part) => ({ part, screens: [] }));

const thousand = (isOff?: (number: number) => boolean) => clusterOf(1000, isOff);

function clusterOf(count: number, isOff: (number: number) => boolean = () => false) {
  const network = new Network(1, isLarge(count));
  const nodes = Array.from({ length: count }, (_, i) => {
    network.add(nodeName(i + 1));
    return {
      config: { name: nodeName(i + 1) },
      power: isOff(i + 1) ? 'off' : 'on',
      frozen: false,
    } as const;
  });
  const chaos = new Chaos(network, new Deliveries(), nodes);
  return { network, chaos, run: (line: string) => chaos.apply(line, 0, { seen: NOTHING_RUNS }) };
}

it('applies a power command to the nodes of a group that it fits', () => {
  const { run } = thousand((number) => number <= 26);
  expect(run('crash zone-b').text).toContain('"chaos start node251..node500"');
  expect(run('crash rack2').entries).toHaveLength(24);
  expect(run('start rack2').text).toBe('started node26\n');
  expect(run('crash rack1').text).toContain('already down');
  expect(run('list').text).toBe('node1..node26 are down\n');
  expect(run('mend').text).toBe('started node1..node26\n');
});

it('changes, lists, undoes and clears faults without storing any single link', () => {
  const { network, run } = thousand();
  for (const line of ['fanout 1', 'loss all 10%', 'partition zone-b']) run(line);
  expect(network.changed()).toEqual([]);
  expect(run('list').text.trim().split('\n')).toEqual([
    'node1..node1000: the gossip fan-out is 1',
    'all links: loss 10%',
    'node251..node500 -> node1..node250,node501..node1000: cut',
    'node1..node250,node501..node1000 -> node251..node500: cut',
  ]);
  expect(['node1', 'node301'].map((to) => network.settings('node300', to).cut)).toEqual([
    true,
    false,
  ]);
  run('undo');
  expect(network.settings('node300', 'node1')).toMatchObject({ cut: false, lossPermille: 100 });
  run('mend');
  expect(run('list').text).toBe('nothing is broken\n');
});

it.each([
  [['cut node7'], ['cut node7 off']],
  [
    ['delay rack2 1s', 'loss all 5%'],
    ['delay node26..node50 off', 'loss all off'],
  ],
  [['loss all 5%', 'loss zone-a off'], ['loss node251..node1000 node251..node1000 off']],
])('reports %j as faults that their own repairs end', (lines, repairs) => {
  const { chaos, run } = thousand();
  for (const line of lines) run(line);
  expect(run(lines.at(-1)!).isChange).toBeUndefined();
  expect(
    chaos.state
      .active()
      .map(({ mend }) => mend)
      .sort(),
  ).toEqual(repairs);
  for (const line of repairs) run(line);
  expect(run('list').text).toBe('nothing is broken\n');
});

it.each([
  ['crash rack41', 'available nodes: node1..node1000'],
  ['probe rack1', 'takes one node'],
  ['drop rack1 rack2', 'takes two nodes'],
  ['cut rack1 zone-a', 'no link to itself'],
  ['fanout 0', 'from 1 to 8'],
])('refuses "%s"', (line, message) => {
  expect(thousand().run(line).text).toContain(message);
});

it.each([3, 1000])('"drop all" drops on every link of %i nodes, used or not', (count) => {
  const { network, run } = clusterOf(count);
  const arrivals = (from: string, to: string) =>
    [1, 2, 3].map(() => network.transmit(from, to, 0, 100, 'raft').length);
  expect(arrivals('node1', 'node2')).toEqual([1, 1, 1]);
  expect(run('drop all 2').exitCode).toBe(0);
  expect(arrivals('node1', 'node2')).toEqual([0, 0, 1]);
  expect(arrivals('node2', 'node1')).toEqual([0, 0, 1]);
  expect(arrivals(`node${count}`, 'node2')).toEqual([0, 0, 1]);
  expect(run('list').text).toContain('drops');
  run('undo');
  expect(arrivals('node1', 'node3')).toEqual([1, 1, 1]);
  expect(run('list').text).toBe('nothing is broken\n');
});
