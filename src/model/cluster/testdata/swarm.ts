/** Swarms for the tests of the model. */
import { InlineCluster } from '../../../host/inline/index.ts';

export function must(cluster: InlineCluster, node: string, command: string): string {
  const { stdout, stderr, exitCode } = cluster.exec(node, command);
  if (exitCode !== 0) throw new Error(`${node}$ ${command}: ${stdout}${stderr}`);
  return stdout;
}

export function inject(cluster: InlineCluster, ...faults: string[]): void {
  for (const fault of faults) {
    const { text, exitCode } = cluster.chaos(fault);
    if (exitCode !== 0) throw new Error(text);
  }
}

/** A swarm that node1 leads, with one task of the service `web` on each node. */
export function swarmWith(managers: number, workers: number, seed = 1): InlineCluster {
  const nodes = managers + workers;
  const cluster = new InlineCluster({ seed, nodes, managers });
  must(cluster, 'node1', `docker service create -q --name web --replicas ${nodes} nginx:1.28`);
  return cluster;
}
