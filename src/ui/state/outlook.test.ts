import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline';
import { outlookOf } from './outlook';

test('the next reaction is described before it happens', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 3 });
  cluster.exec('node1', 'docker swarm init');
  const token = (role: string) =>
    cluster.exec('node1', `docker swarm join-token -q ${role}`).stdout.trim();
  const join = (node: string, role: string) =>
    cluster.exec(node, `docker swarm join --token ${token(role)} 192.168.0.11:2377`);
  join('node2', 'worker');
  join('node3', 'manager');
  cluster.runFor(5_000_000);
  const screens = Object.fromEntries(cluster.nodes.map((name) => [name, cluster.screen(name)]));
  const without = (...gone: string[]) =>
    outlookOf({
      screens,
      links: [],
      nodes: cluster.nodes.map((name) => {
        const frozen = gone.includes(name);
        return { name, address: '', power: 'on', frozen, faults: [] };
      }),
    });
  expect(without()).toBe('');
  expect(without('node2')).toBe('node1 gets no heartbeats from node2 and may mark it Down');
  expect(without('node3')).toBe('The swarm has no quorum, which takes 2 of 2 managers');

  join('node2', 'worker');
  cluster.exec('node1', 'docker node promote node2');
  cluster.runFor(5_000_000);
  for (const name of cluster.nodes) screens[name] = cluster.screen(name);
  expect(without('node1')).toBe(
    'node2 and node3 will elect a leader when an election timeout expires',
  );
});
