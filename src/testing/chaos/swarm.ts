/** The swarm that the tests of `chaos` break, and ways to measure it from the inside. */
import { expect } from 'vitest';
import { ALLOW_APPS, sumOfCounts } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';

export type Step = string | number;

/** Runs `chaos` arguments and "NODE$ COMMAND" lines, which must succeed, and waits for each number of seconds. */
export function play(cluster: InlineCluster, ...steps: readonly Step[]): InlineCluster {
  for (const step of steps) {
    if (typeof step === 'number') cluster.runFor(step * SECOND_US);
    else {
      const [, node, command] = /^(node\d+)\$ (.*)$/s.exec(step) ?? [];
      const result = node ? cluster.exec(node, command!) : cluster.chaos(step);
      expect(result.exitCode, JSON.stringify([step, result])).toBe(0);
    }
  }
  return cluster;
}

let built: InlineCluster | undefined;

/**
 * Three managers that node1 leads, and the worker node4. The service `web` (port 80) has a task on each node.
 * node4 also runs the container `solo` (port 8080) and the placeholder `fake` (port 9000).
 */
export function swarm(...steps: readonly Step[]): InlineCluster {
  built ??= play(
    new InlineCluster({ seed: 1, nodes: 4, managers: 3 }),
    ALLOW_APPS,
    'node1$ docker service create -q --name web --replicas 4 -p 80:80 nginx:1.28',
    'node4$ docker run -d --name solo -p 8080:80 nginx:1.28',
    'node4$ docker run -d --restart always --name fake -p 9000:80 myapp:1',
    3,
  );
  return play(built.clone(), ...steps);
}

export const output = (cluster: InlineCluster, node: string, command: string): string =>
  cluster.exec(node, command, { timeoutUs: 30 * SECOND_US }).stdout;

export const fails = (cluster: InlineCluster, node: string, command: string): boolean =>
  cluster.exec(node, command, { timeoutUs: 30 * SECOND_US }).exitCode !== 0;

export function secondsOf(cluster: InlineCluster, node: string, command: string): number {
  const { startedAt, endedAt } = cluster.exec(node, command);
  return (endedAt - startedAt) / SECOND_US;
}

/** Ten pings from node1 to node4: how many were lost, and the mean time of the others. */
export function pings(cluster: InlineCluster, options = ''): { lost: number; meanMs: number } {
  const text = output(cluster, 'node1', `ping -c 10 -i 0.2 -W 1 ${options} node4`);
  const times = Array.from(text.matchAll(/time=([\d.]+)/g), (match) => Number(match[1]));
  return { lost: 10 - times.length, meanMs: times.reduce((a, b) => a + b, 0) / times.length };
}

/** Sends requests to `web` for some seconds, and counts their outcomes. */
export function traffic(cluster: InlineCluster, seconds: number) {
  play(cluster, 'traffic 80 10', 'traffic reset', seconds);
  const { answered, failed } = cluster.requests()!;
  return { answered: sumOfCounts(answered), failed: sumOfCounts(failed) };
}
