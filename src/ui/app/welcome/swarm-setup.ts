/**
 * The swarm on the first page: three managers, a website with six replicas, and steady traffic.
 * Untranslated: shell commands.
 */
import type { SimulatedHost } from '../../../host/index.ts';
import { firstNodes } from '../../../host/create.ts';

export const SITE = 'web';
const REQUESTS_PER_SECOND = 6;
const ALL_RUN = `docker service ls --format '{{.Replicas}}' -f name=${SITE} | grep -q 6/6`;

/** It starts paused, so that the setup runs at full speed, and ends the same way on every computer. */
export const CLUSTER = { nodes: 3, seed: 1, paused: true };

/** Rejects if a command fails. */
export async function setUpSwarm(host: SimulatedHost): Promise<void> {
  const run = async (node: string, command: string) => {
    const answer = await host.exec({ node, command });
    if (answer.exitCode !== 0) throw new Error(`${node}: ${answer.stderr || answer.stdout}`);
    return answer.stdout.trim();
  };
  const [first, ...others] = firstNodes(CLUSTER.nodes);
  const { name, address } = first!;
  await run(name, 'docker swarm init --advertise-addr eth0');
  const token = await run(name, 'docker swarm join-token -q manager');
  for (const other of others)
    await run(other.name, `docker swarm join --token ${token} ${address}:2377`);
  await run(name, `docker service create -d --name ${SITE} --replicas 6 -p 80:80 nginx:alpine`);
  await run(name, `until ${ALL_RUN}; do sleep 0.5; done`);
  // The last task needs a moment to start listening.
  await run(name, `sleep 2; chaos traffic 80 ${REQUESTS_PER_SECOND}`);
}
