/** The scheduler's bookkeeping for one node, as in swarmkit's `nodeinfo.go`. */
import { expect, test } from 'vitest';
import { SECOND_US } from '../../../lib/base/index.ts';
import { NodeInfo } from './node-info.ts';
import { GIB, gpus, nodeOf, publishing, reserving, taskOf } from './testdata/records.ts';

const HEAVY = taskOf('heavy', {
  ...reserving({ NanoCPUs: 5e8, MemoryBytes: GIB, ...gpus(1) }),
  ...publishing(8080),
});
const gpuNode = () =>
  new NodeInfo(nodeOf('n', { Resources: { NanoCPUs: 2e9, MemoryBytes: 4 * GIB, ...gpus(3) } }));
const free = (node: NodeInfo) => [node.nanoCpus, node.memoryBytes, node.generic.get('gpu')];
const load = (node: NodeInfo) => [node.activeTasks, node.tasksOfService('web')];

test('a task takes its reservations and host ports once, and gives them back once', () => {
  const node = gpuNode();
  expect([node.addTask(HEAVY), node.addTask(HEAVY)]).toEqual([true, false]);
  expect([free(node), load(node)]).toEqual([
    [1.5e9, 3 * GIB, 2],
    [1, 1],
  ]);
  expect([...node.usedHostPorts]).toEqual(['tcp/8080']);
  expect([node.removeTask(HEAVY), node.removeTask(HEAVY)]).toEqual([true, false]);
  expect([free(node), load(node)]).toEqual([free(gpuNode()), [0, 0]]);
  expect(node.usedHostPorts.size).toBe(0);
});

test('a task that is being stopped keeps its reservations, but is no longer load', () => {
  const node = gpuNode();
  node.addTask(HEAVY);
  const loadWith = (DesiredState: 'shutdown' | 'complete') => {
    expect(node.addTask({ ...HEAVY, DesiredState })).toBe(true);
    return node.activeTasks;
  };
  expect([loadWith('shutdown'), loadWith('complete'), loadWith('shutdown')]).toEqual([0, 1, 0]);
  expect(node.nanoCpus).toBe(1.5e9);
  node.removeTask(HEAVY);
  node.addTask({ ...HEAVY, DesiredState: 'remove' });
  expect(load(node)).toEqual([0, 0]);
});

test('a task takes as many GPUs as it reserves', () => {
  const node = gpuNode();
  node.addTask(taskOf('training', reserving(gpus(2))));
  expect(node.generic.get('gpu')).toBe(1);
});

test('a host port without a protocol is a TCP port', () => {
  const node = gpuNode();
  const Ports = [{ TargetPort: 80, PublishedPort: 8080, PublishMode: 'host' } as const];
  node.addTask(taskOf('web', { Endpoint: { Spec: {}, Ports } }));
  expect([...node.usedHostPorts]).toEqual(['tcp/8080']);
});

test("a node's new size applies to the tasks that it already has", () => {
  const node = gpuNode();
  node.addTask(taskOf('cpu', reserving({ NanoCPUs: 1e9 })));
  node.addTask(taskOf('memory', reserving({ MemoryBytes: GIB })));
  node.addTask(taskOf('limited', { Spec: { Resources: { Limits: { NanoCPUs: 1e9 } } } }));
  node.updateNode(nodeOf('n', { Resources: { NanoCPUs: 8e9, MemoryBytes: 2 * GIB } }));
  expect(free(node)).toEqual([7e9, GIB, undefined]);
});

test('a failure counts for five minutes, and only against its version of the service', () => {
  const node = gpuNode();
  const others = [taskOf('db', { ServiceID: 'db' }), taskOf('v2', { SpecVersion: { Index: 2 } })];
  for (const seconds of [100, 200]) node.taskFailed(HEAVY, seconds * SECOND_US);
  const counts = (task = HEAVY) =>
    [250, 400, 401, 501].map((seconds) => node.recentFailures(task, seconds * SECOND_US));
  expect(others.map(counts)).toEqual(new Array(2).fill([0, 0, 0, 0]));
  for (const other of others) node.taskFailed(other, 250 * SECOND_US);
  expect(counts()).toEqual([2, 2, 1, 0]);
});

test("a recent failure still counts after the service's older ones have expired", () => {
  const node = gpuNode();
  for (const seconds of [0, 1, 200]) node.taskFailed(HEAVY, seconds * SECOND_US);
  node.taskFailed(taskOf('db', { ServiceID: 'db' }), 400 * SECOND_US);
  expect(node.recentFailures(HEAVY, 400 * SECOND_US)).toBe(1);
});
