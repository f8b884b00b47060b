/**
 * What a virtual second costs as a swarm grows: gossip by nodes, the leader's parts by tasks. Ten times as
 * many should cost no more than ten times as much.
 */
import { SECOND_US } from '../../lib/base';
import { Crowd } from '../../cluster/gossip';
import { FakeCluster } from '../../cluster/swarm/scenarios/fake-cluster';
import { effort, cpuSeconds, type Measurement, type Row } from './row';

const NODES = [10, 100, 1000];
const TASKS = [100, 1000, 10_000];
/** In the largest swarm each node makes a full exchange every 180 s: after two, all is as it stays. */
const WARM_UP_SECONDS = effort(360, 3);
/** What runs beside a measurement only adds to it: of many short ones the best counts. */
const ROUNDS = effort(250);
const ROUND_SECONDS = 3;
const WORKERS = 10;
const TASK_SECONDS = effort(30);

/**
 * CPU milliseconds a virtual second of a swarm of each size whose nodes know each other and have no news.
 * There are always a thousand nodes: one swarm of them, ten or a hundred. A single small one would lie in
 * the processor's cache, and the figures would tell of that (`npm run bench -- gossip` does).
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

/** CPU milliseconds a virtual second: a service starts, and each second one of its tasks dies. */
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
    const value = `${now.toFixed(2)} ms a virtual second${growth}`;
    const aim = growth === '' ? '' : '10 times or less';
    return { what: `${what}, ${size.toLocaleString('en')} ${unit}`, value, aim };
  });
}

export const measureScale: Measurement = () => {
  taskCost(TASKS[0]!);
  return [
    ...table('gossip', 'nodes', NODES, gossipCosts()),
    ...table('orchestrator', 'tasks', TASKS, TASKS.map(taskCost)),
  ];
};
