import { describe, expect, it } from 'vitest';
import { Chaos, DEFAULT_SCENARIO, Deliveries, LocalCluster, Network } from '../index.ts';
import { createToyMachine, type ToyMachine } from '../testdata/toy-machine.ts';

/** Runs the commands in order on a four-node cluster; returns the last one's output. */
function check(...lines: string[]): { text: string; exitCode: number; room: LocalCluster } {
  const cluster = new LocalCluster({ ...DEFAULT_SCENARIO, nodes: 4 }, createToyMachine);
  cluster.runUntil(1_000);
  let answer = { text: '', exitCode: 0 };
  for (const line of lines) {
    cluster.loop.giveChaos(line);
    cluster.runUntil(cluster.now + 10);
    answer = cluster.loop.takeAnswers()[0]!;
  }
  return { text: answer.text, exitCode: answer.exitCode, room: cluster };
}

describe('chaos reports what it did', () => {
  it.each([
    ['crash node2', 'powered off node2', 'start node2'],
    ['crash node2, node3', 'powered off node2,node3', 'start node2,node3'],
    ['freeze node2 node3', 'froze node2,node3', 'thaw node2,node3'],
    ['cut node1 node2', 'cut node1 <-> node2', 'cut node1 node2 off'],
    ['cut node1 -> node2', 'cut node1 -> node2', 'cut node1 to node2 off'],
    ['cut node1->node2', 'cut node1 -> node2', 'cut node1 to node2 off'],
    ['cut node4 all', 'cut all links of node4', 'cut node4 off'],
    ['cut all to node4', 'cut all -> node4', 'cut all to node4 off'],
    ['cut node1,node2 node3', 'cut node1,node2 <-> node3', 'cut node1,node2 node3 off'],
    ['partition node1,node2 | node3', 'cut all links between node1,node2 and node3', 'heal'],
    ['partition node1,node2', 'cut all links between node1,node2 and node3,node4', 'heal'],
    [
      'partition node1 / node2 / all',
      'cut all links between node1 and node2 and node3,node4',
      'heal',
    ],
    ['delay node4 200ms', 'delay of 200ms on all links of node4', 'delay node4 off'],
    ['delay all 1.5s 20ms', 'delay of 1.5s on all links', 'delay all off'],
    ['loss node1 node2 10', 'loss of 10% on node1 <-> node2', 'loss node1 node2 off'],
    [
      'duplicate node1 to node2 2.5%',
      'duplication of 2.5% on node1 -> node2',
      'duplicate node1 to node2 off',
    ],
    ['bandwidth node1 10mbit', 'bandwidth of 10mbit on all links of node1', 'bandwidth node1 off'],
    ['drop node1 node2', 'dropping the next message node1 -> node2', 'drop node1 node2 off'],
    ['drop node1 9', 'dropping the next 9 messages on all links of node1', 'drop node1 off'],
    ['drop all 3', 'dropping the next 3 messages on every link', 'drop all off'],
    ['disk-full node1,node2', 'the disk on node1,node2 is full', 'disk-full node1,node2 off'],
    ['skew node1 -48h', 'the clock on node1 is 48h behind', 'skew node1 off'],
    ['registry down', 'the registry is down', 'registry up'],
    ['power-cut', 'powered off all nodes', 'start all'],
  ])('%s', (line, text, repair) => {
    const answer = `${text}; end this with "chaos ${repair}"\n`;
    expect(check(line)).toMatchObject({ text: answer, exitCode: 0 });
    expect(check(line, repair, 'list').text).toBe('nothing is broken\n');
  });

  it.each([
    ['heal', 'no link has a fault'],
    ['delay node1 node2 off', 'there is no delay on node1 <-> node2'],
    ['registry up', 'the registry is up'],
  ])('%s has nothing to end', (line, text) => {
    expect(check(line)).toMatchObject({ text: `nothing changed: ${text}\n`, exitCode: 0 });
    expect(check(line, 'undo').text).toContain('nothing to undo');
  });
});

describe('chaos reports errors', () => {
  it.each([
    ['explode', 'chaos: "explode" is not a chaos command; see "chaos help"\n', 2],
    ['crash', 'chaos: missing node name\nusage: chaos crash NODE...\n', 2],
    [
      'crash nodeX',
      'chaos: no such node: nodeX (available nodes: node1, node2, node3, node4)\n',
      1,
    ],
    ['start node1', 'chaos: node1 is already running\n', 1],
    ['thaw node1', 'chaos: node1 is not frozen\n', 1],
    ['cut node1 node1', 'chaos: node1 has no link to itself; name two different nodes\n', 2],
    [
      'cut node1 -',
      'chaos: the shell treats ">" as a redirection; write "A to B" for one direction\n',
      2,
    ],
    ['delay node1 node2 fast', 'chaos: invalid duration "fast"; use a value such as 200ms\n', 2],
    ['loss node1 node2 300%', 'chaos: invalid percentage "300%"; use a value such as 10%\n', 2],
    ['heal node1 node2 now', 'chaos: unexpected "now"\nusage: chaos heal [A [B]]\n', 2],
    ['Crash node1', 'chaos: "Crash" is not a chaos command; did you mean "crash"?\n', 2],
    [
      'crash Node2',
      'chaos: no such node: Node2 (available nodes: node1, node2, node3, node4); did you mean "node2"?\n',
      1,
    ],
    ['crash leader', 'chaos: there is no leader right now\n', 1],
    ['start all', 'chaos: node1,node2,node3,node4 are already running\n', 1],
    ['campaign node4', 'chaos: node4 is not running a manager\n', 1],
    ['undo', 'chaos: nothing to undo\n', 1],
  ])('%s', (line, text, exitCode) => {
    expect(check(line)).toMatchObject({ text, exitCode });
  });
});

it.each([
  ['kill nosuch', 2],
  ['kill nosuch on node9', 1],
  ['delay node1 200', 1],
  ['delay nosuch', 1],
  ['loss all nosuch', 2],
  ['skew all soon', 1],
  ['heartbeat node1 node9', 2],
])('the place of the wrong word decides the exit code of "%s"', (line, exitCode) => {
  expect(check(line).exitCode).toBe(exitCode);
});

describe('chaos undo', () => {
  it.each([
    'freeze node1',
    'crash node2',
    'stop node2',
    'cut node1 node2',
    'cut node1 to node2',
    'partition node1,node2 / node3',
    'delay node1 node2 200ms',
    'loss all 10%',
    'drop node1 node2 3',
    'drop all',
    'slow-disk node1 500ms',
    'disk-full node1',
    'skew node1 5m',
    'registry down',
    'power-cut',
  ])('undoes: %s', (line) => {
    expect(check(line, 'list').text).not.toBe('nothing is broken\n');
    expect(check(line, 'undo').text).toMatch(/^undone: /);
    expect(check(line, 'undo', 'list').text).toBe('nothing is broken\n');
  });

  it('refuses a step that cannot be undone', () => {
    expect(check('restart node1', 'undo').exitCode).toBe(1);
  });

  it('restores the previous value, not the default', () => {
    const { text } = check('delay node1 to node2 1s', 'delay node1 to node2 2s', 'undo', 'list');
    expect(text).toBe('node1 -> node2: delay 1s\n');
  });
});

describe('chaos list and help', () => {
  it('describes the faults in words', () => {
    const { text } = check('crash node3', 'loss node1 to node2 10%', 'skew node1 30s', 'list');
    expect(text).toBe('node1: the clock is off by 30s\nnode3 is down\nnode1 -> node2: loss 10%\n');
  });

  it('sorts the faults of links', () => {
    const links = ['node3 to node1', 'node1 to node4', 'node1 to node2'];
    const { text } = check(...links.map((link) => `delay ${link} 1s`), 'list');
    expect(text.match(/^[^:\n]+/gm)).toEqual([
      'node1 -> node2',
      'node1 -> node4',
      'node3 -> node1',
    ]);
  });

  it('helps', () => {
    expect(check('help').text).toContain('  crash NODE...');
    expect(check('').text.match(/^ {2}\w/gm)).toHaveLength(9);
    expect(check('help thaw').text).toBe('usage: chaos thaw NODE...\n\nresume a frozen node\n');
    expect(check('undo --help').text).toMatch(/^usage: chaos undo\n/);
  });

  it('leaves out what a real cluster refuses', () => {
    const chaos = new Chaos(new Network(0), new Deliveries(), []);
    const refuses = { demo: 'no time', mtu: 'fixed', skew: 'one clock' };
    const say = (line: string) => chaos.apply(line, 0, { refuses }).text;
    expect(say('--help')).toContain('  crash NODE...');
    expect(say('--help')).not.toMatch(/^ {2}(demo|mtu|skew)/m);
    expect(say('help skew')).toContain('not available in real mode: one clock');
  });
});

it("can't break the links of a node that has none", () => {
  const cluster = new LocalCluster({ ...DEFAULT_SCENARIO, nodes: 1 }, createToyMachine);
  cluster.loop.giveChaos('loss all 10%');
  cluster.runUntil(1_000);
  expect(cluster.loop.takeAnswers()[0]!.text).toBe('chaos: a cluster of one node has no links\n');
});

it('drops a message in flight, but not one that has arrived', () => {
  const cluster = new LocalCluster({ ...DEFAULT_SCENARIO, nodes: 2 }, createToyMachine);
  const { loop } = cluster;
  const say = (line: string) => {
    loop.giveChaos(line);
    cluster.runUntil(cluster.now + 10);
    return loop.takeAnswers()[0]!.text;
  };
  say('delay all 1s 0s');
  const underWay = () => loop.lan.traffic.take().flights.find((f) => f.to === 'node2');
  let flight = underWay();
  while (!flight) {
    cluster.runUntil(cluster.now + 1_000);
    flight = underWay();
  }
  const other = cluster.clone();
  const line = `drop message ${flight.id}`;
  expect(say(line)).toContain(`dropped message ${flight.id}`);
  expect(say(line)).toBe(
    `chaos: message ${flight.id} is not in flight; it has arrived, was lost, or was never sent\n`,
  );
  const [heard, usual] = [cluster, other].map((each) => {
    each.runUntil(flight.arrivesAt! + 1);
    const { seen } = each.machine('node2') as ToyMachine;
    return seen.filter((step) => step.endsWith('message')).length;
  });
  expect(heard).toBe(usual! - 1);
  expect(say('drop message 999999')).toContain('is not in flight');
});
