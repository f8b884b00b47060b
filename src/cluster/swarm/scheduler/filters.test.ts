/** The scheduler's filters, with the rules and messages of swarmkit's `filter.go` and `pipeline.go`. */
import { describe, expect, test } from 'vitest';
import type { Mount, NetworkAttachment } from '../../../api/index.ts';
import { Pipeline, placementOf } from './filters.ts';
import { NodeInfo } from './node-info.ts';
import {
  GIB,
  gpus,
  nodeOf,
  placed,
  publishing,
  reserving,
  taskOf,
  type NodeFields,
  type TaskFields,
} from './testdata/records.ts';

/** A node that already runs one task of the service, which publishes 8080/tcp in host mode. */
function busyNode(fields: NodeFields = {}): NodeInfo {
  const node = new NodeInfo(nodeOf('id1', { Hostname: 'node1', ...fields }));
  node.addTask(taskOf('running', publishing(8080)));
  return node;
}

function explain(task: TaskFields, nodes: readonly NodeFields[]): string {
  const pipeline = new Pipeline(taskOf('new', task));
  for (const node of nodes) pipeline.process(busyNode(node));
  return pipeline.explain();
}

const plugins = (...names: string[]): NodeFields => {
  const Plugins = names
    .map((name) => name.split(' '))
    .map(([Type = '', Name = '']) => ({ Type, Name }));
  return { Engine: { EngineVersion: '28.0.0', Plugins } };
};
const mounting = (...Mounts: Mount[]): TaskFields => ({
  Spec: { ContainerSpec: { Image: 'web', Mounts } },
});
const volume = (Name: string, Type: Mount['Type'] = 'volume'): Mount => ({
  Type,
  VolumeOptions: { DriverConfig: { Name } },
});
const attached = (Name: string): TaskFields => ({
  NetworksAttachments: [{ Network: { DriverState: { Name } } } as NetworkAttachment],
});
const logging = (Name: string): TaskFields => ({ Spec: { LogDriver: { Name } } });
const builtFor = (...platforms: string[]) =>
  placed({
    Platforms: platforms
      .map((platform) => platform.split('/'))
      .map(([OS = '', Architecture = '']) => ({ OS, Architecture })),
  });
const namedGpus = (...names: string[]): NodeFields => ({
  Resources: {
    GenericResources: names.map((Value) => ({ NamedResourceSpec: { Kind: 'gpu', Value } })),
  },
});
const ARM: NodeFields = { Platform: { Architecture: 'aarch64', OS: 'linux' } };

describe('a node accepts', () => {
  test.each<[string, TaskFields, NodeFields]>([
    ['a reservation of all that it has', reserving({ NanoCPUs: 2e9, MemoryBytes: 4 * GIB }), {}],
    ['a limit above what it has', { Spec: { Resources: { Limits: { NanoCPUs: 9e9 } } } }, {}],
    ['a reservation of its counted GPUs', reserving(gpus(2)), { Resources: gpus(2) }],
    ['a reservation of its named GPUs', reserving(gpus(2)), namedGpus('x', 'y')],
    ['a volume of a plugin that it has', mounting(volume('nfs')), plugins('Log x', 'Volume nfs')],
    ['a plugin without its :latest tag', mounting(volume('nfs')), plugins('Volume nfs:latest')],
    ['a network whose driver it has', attached('overlay'), plugins('Network overlay')],
    ['a network without a driver', attached(''), {}],
    ['a log driver that it has', logging('gelf'), plugins('Log gelf')],
    ['the log driver "none"', logging('none'), plugins('Log gelf')],
    ['the default log driver', logging(''), plugins('Log gelf')],
    ['any log driver if it lists none', logging('gelf'), plugins('Volume local')],
    ['constraints that it meets', placed({ Constraints: ['node.hostname==node1'] }), {}],
    ['amd64 as x86_64', builtFor('linux/arm64', 'linux/amd64'), {}],
    ['arm64 as aarch64', builtFor('linux/arm64'), ARM],
    ['an image for any architecture', placed({ Platforms: [{ OS: 'linux' }] }), {}],
    ['an image for any OS', builtFor('/x86_64'), {}],
    ['another host port', publishing(8081), {}],
    ['the same host port for UDP', publishing(8080, 'host', 'udp'), {}],
    ['a second replica of at most two', placed({ MaxReplicas: 2 }), {}],
    ["another service's only replica", { ...placed({ MaxReplicas: 1 }), ServiceID: 'db' }, {}],
  ])('%s', (_, task, node) => {
    expect(new Pipeline(taskOf('new', task)).process(busyNode(node))).toBe(true);
  });
});

test.each<[string, TaskFields]>([
  ['empty reservations', reserving({ NanoCPUs: 0, GenericResources: [] })],
  ['reservations without fields', reserving({})],
  ['local volumes', mounting(volume('local'), volume(''), volume('nfs', 'bind'))],
  ['plain volumes', mounting({ Type: 'volume' }, { Type: 'volume', VolumeOptions: {} })],
  ['empty placement rules', placed({ Constraints: [], Platforms: [], MaxReplicas: 0 })],
  ['an ingress port', publishing(8080, 'ingress')],
  ['a host port that the node chooses', publishing(0)],
])('a task with %s only needs a ready node', (_, task) => {
  expect(placementOf(taskOf('new', task), []).filters).toEqual(['ready']);
});

describe('a node refuses', () => {
  const MISSING = { text: 'a plugin is missing' };
  const zone = { key: 'node.labels.zone', operator: '==', value: 'a' };
  const twoPorts = [8081, 8080].flatMap((port) => publishing(port).Endpoint?.Ports ?? []);

  test.each<[string, object, TaskFields, NodeFields]>([
    ['ready', { text: 'down, active', isUp: false }, {}, { State: 'down' }],
    ['ready', { text: 'ready, pause', isUp: true }, {}, { Availability: 'pause' }],
    ['ready', { text: 'ready, drain', isUp: true }, {}, { Availability: 'drain' }],
    [
      'resources',
      { text: '2.5 CPUs needed, 2 free' },
      reserving({ NanoCPUs: 2.5e9, MemoryBytes: 4 * GIB }),
      {},
    ],
    [
      'resources',
      { text: '5120 MiB needed, 4096 MiB free' },
      reserving({ MemoryBytes: 5 * GIB }),
      {},
    ],
    ['resources', { text: 'too few generic resources' }, reserving(gpus(1)), {}],
    ['resources', { text: 'too few generic resources' }, reserving(gpus(3)), namedGpus('x', 'y')],
    ['plugins', MISSING, mounting(volume('nfs')), plugins('Network nfs', 'Volume nfs:2')],
    ['plugins', MISSING, mounting(volume('nfs'), volume('s3')), plugins('Volume nfs')],
    ['plugins', MISSING, attached('weave'), plugins('Network overlay')],
    ['plugins', MISSING, logging('gelf'), plugins('Log json-file', 'Volume local')],
    [
      'constraints',
      { text: 'not node.labels.zone==a', constraint: zone },
      placed({ Constraints: ['node.role==worker', 'node.labels.zone == a'] }),
      {},
    ],
    ['platform', { text: 'arm64' }, builtFor('linux/amd64'), ARM],
    ['platform', { text: 'amd64' }, builtFor('windows/amd64', 'linux/s390x'), {}],
    ['host ports', { text: 'tcp/8080 is taken' }, { Endpoint: { Spec: {}, Ports: twoPorts } }, {}],
    ['max replicas', { text: 'runs 1 already' }, placed({ MaxReplicas: 1 }), {}],
  ])('for %s: %j', (filter, objection, task, node) => {
    const { filters, nodes } = placementOf(taskOf('new', task), [busyNode(node)]);
    const objections = filter === 'ready' ? [objection] : [null, objection];
    expect(filters.at(-1)).toBe(filter);
    expect(nodes).toEqual([{ name: 'node1', objections }]);
  });
});

describe('the explanation', () => {
  const DOWN: NodeFields = { State: 'down' };

  test.each<[string, TaskFields]>([
    ['insufficient resources', reserving({ NanoCPUs: 3e9 })],
    ['missing plugin', attached('weave')],
    ['scheduling constraints not satisfied', placed({ Constraints: ['node.role==manager'] })],
    ['unsupported platform', builtFor('windows/amd64')],
    ['host-mode port already in use', publishing(8080)],
  ])('counts the nodes with "%s"', (text, task) => {
    expect(explain(task, [{}])).toBe(`${text} on 1 node`);
    expect(explain(task, [{}, {}])).toBe(`${text} on 2 nodes`);
  });

  test.each([
    [[DOWN, {}, {}], 'max replicas per node limit exceed; 1 node not available for new tasks'],
    [[{}, DOWN, DOWN], '2 nodes not available for new tasks; max replicas per node limit exceed'],
    [[{}, DOWN], '1 node not available for new tasks; max replicas per node limit exceed'],
  ])("counts each node's first failure, and starts with the most frequent: %j", (nodes, text) => {
    expect(explain(placed({ MaxReplicas: 1 }), nodes)).toBe(text);
  });

  test('covers only the nodes since the last suitable one', () => {
    expect(explain({}, [DOWN, DOWN, {}, DOWN])).toBe('1 node not available for new tasks');
  });
});
