import { expect, it, vi } from 'vitest';
import { FakeCluster } from './fake-cluster.ts';

/** A one-node swarm whose only task stays in the Starting state. */
function starting() {
  const cluster = new FakeCluster(1);
  const node = cluster.nodes[0]!;
  vi.spyOn(node.executor, 'start').mockImplementationOnce(() => undefined);
  const web = cluster.createService('web');
  cluster.runUntil(() => cluster.inState(web, 'starting').length === 1);
  const { ID: id } = cluster.tasks(web)[0]!;
  return { cluster, node, id, status: () => cluster.store.get('task', id)!.Status };
}

it('starts a container that had only been created when the daemon restarted', () => {
  const { cluster, node, status } = starting();
  cluster.restartAgent(node, true);
  cluster.run(3);
  expect(status().State).toBe('running');
});

it('counts a container that ended while the daemon was down as started', () => {
  const { cluster, node, id, status } = starting();
  Object.assign(node.executor.containers.get(id)!, { state: 'exited', exitCode: 255 });
  cluster.restartAgent(node, true);
  cluster.run(3);
  expect(status()).toMatchObject({ State: 'failed', Message: 'started' });
});

it.each([
  [0, ['running', 'complete']],
  [1, ['failed']],
])('reports exit code %i before the first health check as %j', (exitCode, states) => {
  const { cluster, node, id } = starting();
  const reports = vi.spyOn(node.agent, 'taskStatusChanged');
  node.executor.kill(id, exitCode);
  cluster.run(0.01);
  expect(reports.mock.calls.map(([task]) => task.Status.State)).toEqual(states);
});
