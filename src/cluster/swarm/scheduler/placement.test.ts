/** The spread of a service's tasks, as in swarmkit's `scheduleTaskGroup`. */
import { describe, expect, test } from 'vitest';
import { Pipeline } from './filters.ts';
import { NodeInfo } from './node-info.ts';
import { Placement } from './placement.ts';
import { nodeOf, taskOf, type NodeFields } from './testdata/records.ts';

interface Host extends NodeFields {
  /** The tasks of the service, and of other services, that the node already runs. */
  readonly web?: number;
  readonly others?: number;
  readonly failures?: number;
  /** How many more of the service's tasks fit. */
  readonly room?: number;
}

const times = (count: number) => Array.from({ length: count }, (_, i) => i);

function infoOf({ web = 0, others = 0, failures = 0, room = 99, ...fields }: Host): NodeInfo {
  const node = new NodeInfo(nodeOf('n', { Resources: { NanoCPUs: room }, ...fields }));
  for (const i of times(web)) node.addTask(taskOf(`web${i}`));
  for (const i of times(others)) node.addTask(taskOf(`db${i}`, { ServiceID: 'db' }));
  for (const i of times(failures)) node.taskFailed(taskOf(`failed${i}`), 0);
  return node;
}

/** Places new tasks, and returns how many each node gets. */
function spread(count: number, hosts: readonly Host[], ...descriptors: string[]): number[] {
  const Preferences = descriptors.map((SpreadDescriptor) => ({ Spread: { SpreadDescriptor } }));
  const Spec = { Placement: { Preferences }, Resources: { Reservations: { NanoCPUs: 1 } } };
  const group = times(count).map((i) => taskOf(`new${i}`, { Spec }));
  const nodes = hosts.map(infoOf);
  const pipeline = new Pipeline(taskOf('new', { Spec }));
  new Placement(group, pipeline, { place: (task, node) => node.addTask(task) }, 0).run(nodes);
  return nodes.map((node, i) => node.tasksOfService('web') - (hosts[i]?.web ?? 0));
}

describe('a task goes to the node', () => {
  test.each<[string, better: Host, worse: Host]>([
    ['with fewer tasks of its service', { web: 1, others: 9 }, { web: 2 }],
    ['with fewer tasks in all, among equals', { web: 1, others: 1 }, { web: 1, others: 2 }],
    ['with fewer tasks, despite four failures', { failures: 4 }, { web: 1 }],
    ['with fewer than five failures', { web: 9, failures: 4 }, { failures: 5 }],
    ['with fewer failures, if both have many', { web: 9, failures: 5 }, { failures: 6 }],
    ['with fewer tasks, if both have five failures', { failures: 5 }, { web: 1, failures: 5 }],
    ['that passes the filters', { web: 9 }, { Availability: 'drain' }],
  ])('%s', (_, better, worse) => {
    expect(spread(1, [better, worse])).toEqual([1, 0]);
    expect(spread(1, [worse, better])).toEqual([0, 1]);
  });

  test('that comes first in the shuffled list, if nothing else decides', () => {
    expect(spread(1, [{}, {}, {}])).toEqual([1, 0, 0]);
  });
});

test.each<[string, number, Host[], number[]]>([
  ['go round the nodes', 7, [{}, {}, {}], [3, 2, 2]],
  ['first fill up the emptiest node', 4, [{ web: 3 }, {}, { web: 3 }], [0, 4, 0]],
  // On its first pass, swarmkit moves on only if the next node has fewer tasks.
  ['may pile up in front of a busy node', 6, [{}, {}, { web: 5 }], [1, 5, 0]],
  ['skip full nodes', 7, [{ room: 1 }, {}, { room: 2 }], [1, 4, 2]],
  ['stop when every node is full', 9, [{ room: 2 }, { room: 1 }, { room: 3 }], [2, 1, 3]],
  ['need a node', 2, [{ room: 0 }], [0]],
])('several tasks %s', (_, count, hosts, added) => {
  expect(spread(count, hosts)).toEqual(added);
});

describe('a spread preference', () => {
  const zone = (name: string, host: Host = {}): Host => ({ Labels: { zone: name }, ...host });

  test.each<[string, number, Host[], number[]]>([
    ['gives each value an equal share', 8, [zone('a'), zone('b'), zone('b')], [4, 2, 2]],
    ['gives the remainder to one value each', 5, [zone('a'), zone('b'), zone('c')], [2, 2, 1]],
    ['serves every value despite a remainder', 4, [zone('a'), zone('b'), zone('c')], [2, 1, 1]],
    ['treats a missing label as a value', 4, [zone('a'), {}, {}], [2, 1, 1]],
    ['treats an empty label as a missing one', 6, [zone('a'), zone(''), {}], [3, 2, 1]],
    ['counts the running tasks', 4, [zone('a', { web: 2 }), zone('b')], [1, 3]],
    ['skips a value that has its share', 2, [zone('a', { web: 2 }), zone('b')], [0, 2]],
    ['skips a value that is above its share', 2, [zone('a', { web: 6 }), zone('b')], [0, 2]],
    ['breaks a tie', 1, [zone('a', { web: 1 }), zone('b', { web: 1 })], [1, 0]],
    ['moves on from a full value', 9, [zone('a', { room: 1 }), zone('b'), zone('c')], [1, 4, 4]],
    [
      'leaves out the tasks of a full value',
      2,
      [zone('a', { web: 1, room: 0 }), zone('b', { web: 4 })],
      [0, 2],
    ],
    [
      "divides a full value's share evenly",
      8,
      [zone('a', { web: 1, room: 0 }), zone('b'), zone('c')],
      [0, 4, 4],
    ],
    [
      'places the one task that a full value leaves over',
      8,
      [zone('a', { room: 1 }), zone('b'), zone('c'), zone('d')],
      [1, 3, 2, 2],
    ],
    ['stops when all are full', 9, [zone('a', { room: 1 }), zone('b', { room: 2 })], [1, 2]],
  ])('%s', (_, count, hosts, added) => {
    expect(spread(count, hosts, 'node.labels.zone')).toEqual(added);
  });

  test.each([
    ['Node.Labels.zone', [3, 2, 1]],
    ['engine.labels.zone', [2, 1, 3]],
    ['node.labels.Zone', [2, 2, 2]],
    ['node.labels.', [2, 2, 2]],
    ['engine.labels.', [2, 2, 2]],
    ['other.prefix..zone', [2, 2, 2]],
    ['node.other..zone', [2, 2, 2]],
  ])('on %s spreads six tasks as %j', (descriptor, added) => {
    const host = (node: string, engine: string): Host => ({
      Labels: { zone: node, '': node },
      Engine: { EngineVersion: '', Plugins: [], Labels: { zone: engine, '': engine } },
    });
    expect(spread(6, [host('a', 'x'), host('b', 'x'), host('b', 'y')], descriptor)).toEqual(added);
  });

  const rack = (name: string, web = 0): Host => ({
    Labels: { zone: name[0] ?? '', rack: name },
    web,
  });

  test('divides the share of the one before it', () => {
    const hosts = [rack('a1', 2), rack('a2'), rack('a2'), rack('b1')];
    expect(spread(10, hosts, 'node.labels.zone', 'node.labels.rack')).toEqual([1, 2, 1, 6]);
  });

  test("ends when a rack has taken more than its zone's share", () => {
    const hosts = [rack('a1', 3), rack('a2', 1), rack('b1', 3)];
    expect(spread(2, hosts, 'node.labels.zone', 'node.labels.rack')).toEqual([0, 2, 0]);
  });
});
