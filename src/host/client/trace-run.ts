/**
 * The reference run for comparing hosts: forms a swarm with one service, then advances to a given time. Each
 * input's virtual time is derived from the run itself, so the hash is the same wherever the nodes run.
 */
import type { ExecAnswer, SimulatedHost } from '../protocol/sim-host.ts';

/**
 * Inputs are given at multiples of 10 ms of virtual time, and never while a simulation window is still
 * running.
 */
const STEP_US = 10_000;
/** The numbers of the nodes that become managers: node1, node3 and node5. */
const MANAGERS = [1, 3, 5];

export interface TraceOptions {
  readonly nodes: number;
  readonly untilUs: number;
  readonly image?: string;
  /** Receives each command and its output. */
  readonly report?: (line: string) => void;
}

/**
 * Starts the simulated cluster, which must have been created paused. Then runs the scenario and returns its
 * trace hash.
 */
export async function runTrace(host: SimulatedHost, options: TraceOptions): Promise<string> {
  const { nodes, untilUs, image = 'nginx:1.12' } = options;
  await host.start();
  await host.runTo(1_000_000);
  await run(host, options, 'node1', 'docker swarm init --advertise-addr eth0');
  const worker = await run(host, options, 'node1', 'docker swarm join-token -q worker');
  const manager = await run(host, options, 'node1', 'docker swarm join-token -q manager');
  for (let number = 2; number <= nodes; number++) {
    const token = (MANAGERS.includes(number) ? manager : worker).stdout.trim();
    const join = `docker swarm join --token ${token} 192.168.0.11:2377`;
    await run(host, options, `node${number}`, join);
  }
  const create = `docker service create --detach --name web --replicas ${nodes} --publish 80:80`;
  await run(host, options, 'node1', `${create} ${image}`);
  await host.runTo(untilUs);
  return host.traceHash();
}

async function run(
  host: SimulatedHost,
  { report }: TraceOptions,
  node: string,
  command: string,
): Promise<ExecAnswer> {
  const answer = await host.exec({ node, command });
  const { exitCode = 'none', stdout, stderr, endedAt } = answer;
  report?.(`${(endedAt / 1_000_000).toFixed(6)} ${node}$ ${command} (exit ${exitCode})`);
  const printed = `${stdout}${stderr}`.trimEnd();
  if (printed !== '') report?.(printed.replace(/^/gm, '  '));
  if (answer.exitCode !== 0) {
    throw new Error(`${node}: "${command}" exited with code ${exitCode}: ${printed}`);
  }
  await host.runTo((Math.floor(endedAt / STEP_US) + 2) * STEP_US);
  return answer;
}
