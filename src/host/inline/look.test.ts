/** Tests that inspecting a node has no side effects and reports the kernel's view of a container. */
import { expect, test } from 'vitest';
import { jsonRequest, type ContainerXray } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { InlineCluster } from './index.ts';

function clusterWithContainer(): InlineCluster {
  const cluster = new InlineCluster({ seed: 3, nodes: 1, hub: 'real' });
  cluster.runFor(1_000_000);
  cluster.exec('node1', 'docker run -d --name web --memory 64m --pids-limit 20 nginx:1.13');
  return cluster;
}

test('a read changes nothing', () => {
  const plain = clusterWithContainer();
  const seen = clusterWithContainer();
  const paths = ['/images/json', '/images/nginx:1.13/get', '/containers/web/json?size=1'];
  paths.push('/containers/web/changes', '/containers/web/archive?path=/etc/passwd');
  for (const path of [...paths, '/xray/containers/web', '/xray/files?path=/root']) {
    const answer = seen.machine('node1').look!(jsonRequest('GET', path), seen.now + 1);
    expect([path, answer.status]).toEqual([path, 200]);
  }
  const post = jsonRequest('POST', '/containers/web/stop');
  expect(seen.machine('node1').look!(post, seen.now).status).toBe(0);
  for (const cluster of [plain, seen]) cluster.exec('node1', 'docker events --since 1m --until 0s');
  expect(seen.traceHash()).toBe(plain.traceHash());
});

test("reports the kernel's view of a container", () => {
  const cluster = clusterWithContainer();
  const machine = cluster.machine('node1');
  const { body } = machine.look!(jsonRequest('GET', '/xray/containers/web'), cluster.now);
  const xray = JSON.parse(decodeUtf8(body)) as ContainerXray;
  expect(xray.processes.find((p) => p.innerPid === 1)?.command).toContain('nginx');
  expect(xray.processes[0]!.namespaces.net).not.toBe(xray.host.net);
  expect(xray.processes[0]!.namespaces.user).toBe(xray.host.user);
  expect(xray.cgroup).toMatchObject({ memoryLimit: 64 << 20, pidsLimit: 20 });
  expect(xray.mounts[0]).toMatchObject({ path: '/', type: 'overlay' });
  const eth0 = xray.interfaces.find((device) => device.name === 'eth0');
  expect(eth0).toMatchObject({ bridge: 'docker0', bridgeAddress: '172.17.0.1/16' });
  expect(eth0?.hostEnd).toMatch(/^veth/);
});

test('explains why a task is pending, filter by filter', () => {
  const cluster = new InlineCluster({ seed: 3, nodes: 1 });
  cluster.runFor(1_000_000);
  cluster.exec('node1', 'docker swarm init');
  const create =
    'docker service create -d --constraint node.labels.disk==ssd --reserve-memory 9g nginx';
  cluster.exec('node1', create);
  cluster.runFor(3_000_000);
  const task = cluster.exec(
    'node1',
    'docker service ps -q --no-trunc $(docker service ls -q)',
  ).stdout;
  const path = `/xray/tasks/${task.trim()}`;
  const { body } = cluster.machine('node1').look!(jsonRequest('GET', path), cluster.now);
  expect(JSON.parse(decodeUtf8(body))).toEqual({
    filters: ['ready', 'resources', 'constraints', 'platform'],
    nodes: [
      {
        name: 'node1',
        objections: [
          null,
          { text: '9216 MiB needed, 2048 MiB free' },
          {
            text: 'not node.labels.disk==ssd',
            constraint: { key: 'node.labels.disk', operator: '==', value: 'ssd' },
          },
          null,
        ],
      },
    ],
  });
});
