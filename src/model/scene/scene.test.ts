import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { modelOf } from '../index.ts';
import { sceneOf } from './scene.ts';

test('a scene shows the named service, or else the newest', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.exec('node1', 'docker swarm init');
  cluster.exec('node1', 'docker service create -d --name old --replicas 2 nginx');
  cluster.exec('node1', 'docker service create -d --name new nginx');
  cluster.runFor(1_000_000);
  const model = modelOf(cluster.report());
  const shown = (serviceName: string | undefined) =>
    sceneOf(model, serviceName && `service:${serviceName}`).service;
  expect(shown('old')).toMatchObject({ name: 'old', desired: 2 });
  expect(shown(undefined)).toMatchObject({ name: 'new', desired: 1 });
  expect(shown('removed')).toMatchObject({ name: 'new', desired: 1 });
});

test('the tasks of a frozen node aren’t drawn as running', { tags: ['slow'] }, () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 2, managers: 1 });
  cluster.runFor(10_000_000);
  cluster.exec('node1', 'docker service create -q --name web --replicas 2 nginx');
  cluster.chaos('freeze node2');
  cluster.runFor(1_000_000);
  const nodes = sceneOf(modelOf(cluster.report()), undefined).partitions.flat();
  expect(nodes.map(({ tasks }) => tasks.map(({ state }) => state))).toEqual([
    ['running'],
    ['frozen'],
  ]);
});
