/**
 * Benchmark of the CPU cost of a virtual second as a swarm grows: gossip by node count, and the leader's
 * components by task count. The cost should grow at most linearly with the number of nodes or tasks.
 */
import { SECOND_US } from '../../../src/lib/base/index.ts';
import { Crowd } from '../../../src/cluster/gossip/index.ts';
import { FakeCluster } from '../../../src/cluster/swarm/scenarios/fake-cluster.ts';
import { effort, cpuSeconds, type Measurement, type Row } from '../row.ts';

const NODES = [10, 100, 1000];
const TASKS = [100, 1000, 10_000];
/**
 * In the largest swarm each node does a full state sync every 180 s; two such intervals are enough to reach
 * the steady state.
 */
const WARM_UP_SECONDS = effort(360, 3);
/** The number of short rounds. Only the fastest counts, because background load can only slow a round down. */
const ROUNDS = effort(250);
const ROUND_SECONDS = 3;
const WORKERS = 10;
const TASK_SECONDS = effort(30);

/**
 * CPU milliseconds per virtual second for an idle swarm of each size. Every measurement simulates a thousand
 * nodes, split into one, ten or a hundred swarms. A small swarm on its own would fit in the CPU cache and look
 * too cheap; `npm run bench -- gossip` has that bias.
 */
function gossipCosts(): number[] {
  const members = Math.max(...NODES);
  const crowds = NODES.map((nodes) => {
    const crowd = new Crowd({ members, swarms: members / nodes, seed: 1 });
    crowd.run(WARM_UP_SECONDS * SECOND_US);
    return crowd;
  });
  const best = NODES.map(() => Infinity);
  for (let round = 0; round < ROUNDS; round++)
    crowds.forEach((crowd, at) => {
      const cost = cpuSeconds(() => crowd.run(ROUND_SECONDS * SECOND_US)) / ROUND_SECONDS;
      best[at] = Math.min(best[at]!, (cost * 1000 * NODES[at]!) / members);
    });
  return best;
}

/** CPU milliseconds per virtual second while a service starts and one of its tasks dies every second. */
function taskCost(tasks: number): number {
  const cluster = new FakeCluster(WORKERS);
  return (
    (cpuSeconds(() => {
      const web = cluster.createService('web', { Mode: { Replicated: { Replicas: tasks } } });
      for (let second = 0; second < TASK_SECONDS; second++) {
        cluster.run(1);
        const task = cluster.running(web)[second];
        if (task) cluster.engineOf(task).kill(task.ID, 1);
      }
    }) /
      TASK_SECONDS) *
    1000
  );
}

function table(what: string, unit: string, sizes: readonly number[], costs: readonly number[]) {
  return sizes.map((size, at): Row => {
    const now = costs[at]!;
    const growth = at === 0 ? '' : `, ${(now / costs[at - 1]!).toFixed(1)} times`;
    const value = `${now.toFixed(2)} ms per virtual second${growth}`;
    const aim = growth === '' ? '' : '10 times or less';
    return { what: `${what}, ${size.toLocaleString('en')} ${unit}`, value, aim };
  });
}

export const measureComponents: Measurement = () => {
  taskCost(TASKS[0]!);
  return [
    ...table('gossip', 'nodes', NODES, gossipCosts()),
    ...table('orchestrator', 'tasks', TASKS, TASKS.map(taskCost)),
  ];
};
