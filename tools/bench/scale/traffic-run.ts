/** A program that measures steady `chaos traffic` through the routing mesh of three nodes to three nginx tasks. */
import { sumOfCounts } from '../../../src/api/index.ts';
import { InlineCluster } from '../../../src/host/inline/index.ts';
import { SECOND_US } from '../../../src/lib/base/index.ts';
import { run } from '../cluster.ts';
import { cpuSeconds, effort } from '../row.ts';

/** The warm-up time before measuring. The conntrack tables grow for two minutes before any entries expire. */
const WARM_UP_US = effort(120) * SECOND_US;
const SAMPLE_US = effort(40) * SECOND_US;

/** Answered requests per CPU second, for each of several periods. Throws if a request fails. */
function trafficSamples(): number[] {
  const cluster = new InlineCluster({ seed: 1, nodes: 3 });
  run(cluster, 'node1', 'docker swarm init');
  const token = run(cluster, 'node1', 'docker swarm join-token -q worker');
  for (const node of ['node2', 'node3'])
    run(cluster, node, `docker swarm join --token ${token} 192.168.0.11:2377`);
  run(cluster, 'node1', 'docker service create --replicas 3 --publish 80:80 nginx');
  run(cluster, 'node1', 'chaos traffic 80 100');
  cluster.runFor(WARM_UP_US);
  return Array.from({ length: effort(5) }, () => {
    const before = sumOfCounts(cluster.requests()!.answered);
    const seconds = cpuSeconds(() => cluster.runFor(SAMPLE_US));
    const { answered, failed } = cluster.requests()!;
    if (sumOfCounts(failed) > 0) throw new Error(`requests failed: ${JSON.stringify(failed)}`);
    return (sumOfCounts(answered) - before) / seconds;
  });
}

console.log(JSON.stringify(trafficSamples()));
