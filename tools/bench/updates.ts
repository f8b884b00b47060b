/**
 * Benchmark of the CPU time spent sending state updates to the page's views, for an idle 100-node swarm at
 * normal speed.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SimulatedHost, Topic } from '../../src/host/index.ts';
import { createHost } from '../../src/host/create.ts';
import { effort, type Measurement, type Row } from './row.ts';

const NODES = effort(100, 3);
const MEASURE_MS = effort(10_000, 200);
const SUBSCRIBERS: readonly (readonly [name: string, topics: readonly Topic[]])[] = [
  ['the Overview', ['engine', 'swarm', 'raft', 'events']],
  ['the Gossip view', ['engine', 'swarm', 'raft', 'events', 'gossip']],
];

async function formSwarm(host: SimulatedHost): Promise<void> {
  const run = async (node: string, command: string) => {
    const { exitCode, stdout, stderr } = await host.exec({ node, command });
    if (exitCode !== 0) throw new Error(`${command}: ${stderr}`);
    return stdout.trim();
  };
  await run('node1', 'docker swarm init --advertise-addr eth0');
  const token = await run('node1', 'docker swarm join-token -q worker');
  for (let node = 2; node <= NODES; node++)
    await run(`node${node}`, `docker swarm join --token ${token} node1:2377`);
  await run('node1', 'docker node promote node2 node3');
  await run('node1', `docker service create -q --replicas ${NODES} alpine sleep 1d`);
  await run('node1', 'sleep 30');
}

/** CPU milliseconds per second. */
async function load(): Promise<number> {
  // Leave the first update out of the measurement, because it carries the full state.
  await sleep(MEASURE_MS / 5);
  const before = process.cpuUsage();
  await sleep(MEASURE_MS);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / MEASURE_MS;
}

export const measureUpdates: Measurement = async () => {
  const host = createHost('inline', { seed: 1, nodes: NODES, hub: 'real', paused: true });
  await host.start();
  await formSwarm(host);
  host.resume();
  const headless = await load();
  const rows: Row[] = [
    {
      what: `${NODES} nodes, headless`,
      value: `${headless.toFixed(0)} ms of CPU per second`,
      aim: '',
    },
  ];
  for (const [name, topics] of SUBSCRIBERS) {
    const stop = host.subscribe(() => undefined, topics);
    const value = `${((await load()) / headless).toFixed(2)} times headless`;
    rows.push({ what: `${NODES} nodes, feeding ${name}`, value, aim: '' });
    stop();
  }
  await host.stop();
  return rows;
};
