import { expect, test } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';

test('what a test left behind goes when its connection has been gone for a while', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(SECOND_US);
  const run = (command: string) =>
    cluster.exec('node1', command, { timeoutUs: 120 * SECOND_US }).stdout;
  run(
    'docker run -d --rm --name ryuk -p 8080:8080 -v /var/run/docker.sock:/var/run/docker.sock testcontainers/ryuk:0.8.1',
  );
  run('docker run -d --name left --label session=7 alpine sleep 1000');
  run('docker run -d --name other alpine sleep 1000; docker network create --label session=7 n7');
  expect(run('(echo label=session=7; sleep 1) | nc -N localhost 8080')).toBe('ACK\n');
  expect(run('docker ps --format {{.Names}}').split('\n').toSorted()).toContain('left');
  cluster.runFor(15 * SECOND_US);
  expect(run('docker ps -a --format {{.Names}}')).toBe('other\n');
  expect(run('docker network ls -q --filter name=n7')).toBe('');
});
