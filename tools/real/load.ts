/**
 * `npm run real:load [-- SESSIONS]`: runs that many three-node clusters at once, each with a swarm and a
 * service with three tasks. Reports their startup time and memory usage.
 */
import { withGround, makeCluster, shell } from './test-cluster.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';

const NODES = 3;
const WAIT =
  'for i in $(seq 600); do [ "$(docker service ps web --format "{{.CurrentState}}" | grep -c ^Running)" = 3 ] ' +
  '&& echo all run && exit; sleep 0.5; done';

const seconds = (since: number) => (performance.now() - since) / 1000;
const median = (values: readonly number[]) =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)]!;

async function lab(cluster: ManagedCluster): Promise<boolean> {
  await shell(cluster, 'node1', 'docker swarm init --advertise-addr eth0');
  const token = (await shell(cluster, 'node1', 'docker swarm join-token -q worker')).trim();
  for (const node of ['node2', 'node3']) {
    await shell(cluster, node, `docker swarm join --token ${token} 192.168.0.11:2377`);
  }
  await shell(cluster, 'node1', 'docker service create -d --name web --replicas 3 nginx:1.12');
  return (await shell(cluster, 'node1', WAIT, 320)).includes('all run');
}

const sessions = Number(process.argv[2] ?? 10);
let failed = 0;
await withGround(async (ground) => {
  const starts: number[] = [];
  const began = performance.now();
  const clusters = await Promise.all(
    Array.from({ length: sessions }, async (_, i) => {
      const cluster = await makeCluster(ground, `load${i}`, NODES);
      starts.push(seconds(began));
      return cluster;
    }),
  );
  const total = seconds(began);
  console.log(`${sessions * NODES} nodes started together in ${total.toFixed(1)} s`);
  console.log(
    `  ${(total / sessions / NODES).toFixed(2)} s per node, median per cluster ${median(starts).toFixed(1)} s`,
  );
  const alone = performance.now();
  const last = await makeCluster(ground, 'late', 1);
  console.log(`  one additional node: ${seconds(alone).toFixed(1)} s`);
  await last.end();
  const labs = performance.now();
  const done = await Promise.all(clusters.map(lab));
  failed = done.filter((good) => !good).length;
  console.log(
    `a swarm and a service in each cluster: ${seconds(labs).toFixed(1)} s, ${failed} unsuccessful`,
  );
  const bytes = clusters.map((_, i) => ground.groups.memoryBytes(`load${i}`));
  const sum = bytes.reduce((a, b) => a + b, 0);
  console.log(
    `  ${(sum / 2 ** 20 / sessions / NODES).toFixed(0)} MiB per node, including page cache`,
  );
});
console.log(`${sessions - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
