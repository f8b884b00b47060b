import { expect, test } from 'vitest';
import type { ServiceSpec } from '../../../api/index.ts';
import { FakeCluster } from '../scenarios/fake-cluster.ts';
import { tooManyTasks } from './task-limits.ts';

const cluster = new FakeCluster(200);
cluster.createService('web', { Mode: { Replicated: { Replicas: 0 } } });
cluster.run(1);
const web = cluster.store.all('service')[0]!;
const errorOf = (change: Partial<ServiceSpec>) =>
  tooManyTasks(cluster.store, { ...web, Spec: { ...web.Spec, ...change } })?.desc;

const published = (Replicas: number, PublishMode: 'ingress' | 'host') =>
  errorOf({
    Mode: { Replicated: { Replicas } },
    EndpointSpec: { Ports: [{ TargetPort: 80, PublishMode }] },
  });

test('limits the tasks on the routing mesh of a large swarm', () => {
  expect(published(490, 'ingress')).toBeUndefined();
  expect(published(501, 'ingress')).toContain('more than 100000 overlay records');
  expect(published(20_000, 'host')).toBeUndefined();
  expect(published(20_001, 'host')).toContain('more than 20000 tasks');
});
