/**
 * Tests that inject bugs into the simulator's own code, and check what each one terminates and what keeps
 * running.
 */
import { afterEach, expect, test, vi } from 'vitest';
import type { ApiCall } from '../../api/index.ts';
import { SECOND_US, takeFaults } from '../../lib/base/index.ts';
import { Engine } from '../../docker/engine/index.ts';
import { Kernel, sys, type TerminalOptions } from '../../linux/kernel/index.ts';
import { otherPrograms } from '../../sim/node/other-programs.ts';
import { InlineCluster } from './inline-cluster.ts';

const PLANTED = 'planted';

afterEach(() => vi.restoreAllMocks());

/**
 * Creates a cluster whose first node has a program that runs for a while and then throws, like a simulator
 * bug.
 */
function clusterWithFault(nodes = 1): InlineCluster {
  (otherPrograms as Map<string, unknown>).set(PLANTED, function* () {
    yield* sys.write(1, 'at work\n');
    yield* sys.sleep(SECOND_US);
    throw new TypeError('planted here');
  });
  const cluster = new InlineCluster({ seed: 1, nodes, hub: 'real' });
  cluster.runFor(SECOND_US);
  cluster.writeFile(
    'node1',
    '/root/planted',
    new TextEncoder().encode('#!drydock planted\n'),
    0o755,
  );
  return cluster;
}

/**
 * Injects a bug: makes the method `name` throw whenever `isHere` returns true for the call's first argument.
 */
function plant<T extends object>(
  owner: T,
  name: keyof T,
  isHere: (given: unknown) => boolean,
): void {
  const method = owner[name] as (...given: unknown[]) => unknown;
  const failing = function (this: T, ...given: unknown[]): unknown {
    if (isHere(given[0])) throw new RangeError('planted here');
    return Reflect.apply(method, this, given);
  };
  vi.spyOn(owner, name as never).mockImplementation(failing as never);
}

function faults(): string[] {
  return takeFaults().faults.map(({ scope, where, message }) => `${scope}, ${where}: ${message}`);
}

test('only the faulting program exits, as in a crash', () => {
  const cluster = clusterWithFault();
  const { stdout, stderr } = cluster.exec('node1', './planted; echo "left $?"');
  expect(stdout).toBe('at work\nleft 134\n');
  expect(stderr).toContain('planted: terminated by an internal Drydock error: TypeError\n');
  const told = cluster
    .takeXray()
    .flatMap(({ record }) => (record.kind === 'fault' ? [record] : []));
  expect(told).toMatchObject([{ scope: 'program', message: 'TypeError' }]);
  expect(faults()).toEqual([expect.stringMatching(/^program, planted \(pid \d+\): planted here$/)]);
});

test("a terminal's shell returns to its prompt, and restarts if the fault was in the shell itself", () => {
  const cluster = clusterWithFault();
  const terminal = cluster.openTerminal('node1', 80, 24);
  cluster.runFor(SECOND_US);
  cluster.type(terminal, './planted\r');
  cluster.runFor(3 * SECOND_US);
  expect(terminal.text).toMatch(/internal Drydock error: TypeError\r\n[^]*Aborted[^]*# $/);
  cluster.type(terminal, 'exec ./planted\r');
  cluster.runFor(3 * SECOND_US);
  cluster.type(terminal, 'echo $((6*7))\r');
  cluster.runFor(SECOND_US);
  expect(terminal.text).toMatch(/42\r\n[^\n]*# $/);
  expect(faults()).toHaveLength(2);
});

test('its container exits, and a service restarts its task', { tags: ['slow'] }, () => {
  const cluster = clusterWithFault();
  const run = 'docker run --name box -v /root/planted:/planted alpine /planted; echo "left $?"';
  const first = cluster.exec('node1', run);
  expect(first.stdout).toBe('at work\nleft 134\n');
  cluster.exec('node1', 'docker swarm init');
  const mount = '--mount type=bind,src=/root/planted,dst=/planted';
  cluster.exec('node1', `docker service create -d --name s ${mount} alpine /planted`);
  cluster.runFor(30 * SECOND_US);
  const tasks = cluster.exec(
    'node1',
    "docker service ps s --format '{{.CurrentState}} {{.Error}}'",
  );
  expect(tasks.stdout).toMatch(/Failed .* "task: non-zero exit \(134\)"/);
  expect(tasks.stdout.split('\n').length).toBeGreaterThan(3);
  expect(faults().length).toBeGreaterThan(3);
});

test('a request returns 500, and the daemon keeps running', () => {
  const cluster = clusterWithFault();
  plant(Engine.prototype, 'handle', (call) => (call as ApiCall).path === '/containers/json');
  const listed = cluster.exec('node1', 'docker ps');
  expect(listed.exitCode).toBe(1);
  expect(listed.stderr).toMatch(
    /^Error response from daemon: internal Drydock error in GET .*: RangeError\n$/,
  );
  expect(cluster.exec('node1', 'docker run --rm alpine echo fine').stdout).toBe('fine\n');
  expect(faults()).toEqual(['request, GET /containers/json: planted here']);
});

test('a kernel fault breaks only that node, which can be powered on again', () => {
  const cluster = clusterWithFault(3);
  plant(Kernel.prototype, 'openTerminal', (options) => (options as TerminalOptions).cols === 13);
  cluster.exec('node2', 'echo kept > /root/file');
  cluster.openTerminal('node2', 13, 24);
  cluster.runFor(SECOND_US);
  const broken = cluster.screen('node2');
  expect([broken.power, broken.crashed]).toEqual(['off', 'RangeError']);
  expect(cluster.exec('node1', 'docker run --rm alpine echo fine').stdout).toBe('fine\n');
  expect(faults()).toEqual(['machine, node2: planted here']);
  cluster.chaos('restart node2');
  cluster.runFor(10 * SECOND_US);
  expect(cluster.screen('node2').crashed).toBeUndefined();
  expect(cluster.exec('node2', 'cat /root/file').stdout).toBe('kept\n');
});
