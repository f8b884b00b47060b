/** Random faults, and a comparison of the model with what a copy of the cluster really does after them. */
import type { ClusterReport } from '../../../host/index.ts';
import type { InlineCluster } from '../../../host/inline/index.ts';
import { RandomStream, SECOND_US } from '../../../lib/base/index.ts';
import { modelOf, type ClusterModel } from '../../index.ts';
import { inject, must, swarmWith } from './swarm.ts';

export interface Observation {
  readonly story: string;
  readonly report: ClusterReport;
  /** Whether a write on each running manager succeeded. Empty if an election ended meanwhile. */
  readonly writes: ReadonlyMap<string, boolean>;
  /** The lines of `docker ps` on each running node. Empty if the cluster hadn't settled. */
  readonly listings: ReadonlyMap<string, readonly string[]>;
}

const PS = `docker ps --no-trunc --format '{{.ID}} {{.Label "com.docker.swarm.task.id"}}'`;

const leadership = ({ screens }: ClusterReport) =>
  Object.values(screens).map(({ raft }) => raft?.leader ?? '');

function observe(cluster: InlineCluster, story: string, isSettled: boolean): Observation {
  const report = cluster.report();
  const copy = cluster.clone();
  const running = report.nodes.filter((n) => n.power === 'on' && !n.frozen).map((n) => n.name);
  const lists = (isSettled ? running : []).map((name) => copy.startExec(name, PS));
  const writes = running
    .filter((name) => report.screens[name]!.raft)
    .map((name) => copy.startExec(name, `echo x | docker config create from-${name} -`));
  copy.runFor(SECOND_US / 2);
  const before = leadership(report);
  const hasNewLeader = leadership(copy.report()).some((id, i) => id !== '' && id !== before[i]);
  return {
    story,
    report,
    writes: new Map(hasNewLeader ? [] : writes.map(({ node, exitCode }) => [node, exitCode === 0])),
    listings: new Map(lists.map(({ node, stdout }) => [node, stdout.split('\n').filter(Boolean)])),
  };
}

const faultsOf = (a: string, b: string) => [
  `cut ${a} to ${b}`,
  `cut ${b} to ${a}`,
  `cut ${a} ${b}`,
  `partition ${a},${b}`,
  `freeze ${a}`,
  `crash ${a}`,
];

export function play(seed: number): Observation[] {
  const random = new RandomStream(seed, 'faults');
  const cluster = swarmWith(3 + (seed % 3), 1, seed);
  must(cluster, 'node2', 'docker run -d nginx:1.28');
  const pick = <T>(list: readonly T[]) => list[random.below(list.length)]!;
  const story = [`seed ${seed}`];
  const observations: Observation[] = [];
  const settle = () => {
    cluster.runFor(60 * SECOND_US);
    story.push('wait 60s');
    observations.push(observe(cluster, story.join('; '), true));
  };
  for (let round = 1; round <= 4; round++) {
    for (let i = 0; i < 2; i++) {
      const { nodes: all, screens } = cluster.report();
      const up = all.filter((n) => n.power === 'on' && !n.frozen).map((n) => n.name);
      // Faults of the leader matter most.
      const leader = up.find((name) => screens[name]!.raft?.role === 'leader');
      const a = pick([leader ?? pick(up), pick(up)]);
      const b = pick(cluster.nodes.filter((name) => name !== a));
      const fault = pick(faultsOf(a, b));
      inject(cluster, fault);
      story.push(fault);
    }
    // The verdict must also hold before Raft has noticed the faults.
    observations.push(observe(cluster, story.join('; '), false));
    settle();
    if (round !== 2) continue;
    inject(cluster, 'mend');
    story.push('mend');
    settle();
  }
  return observations;
}

/** Each kind of fault where it decides the quorum, which a few random runs can miss. */
export function closeCalls(): Observation[][] {
  const cluster = swarmWith(2, 0);
  return faultsOf('node2', 'node1').flatMap((fault) => {
    const copy = cluster.clone();
    return copy.chaos(fault).exitCode === 0 ? [[observe(copy, fault, false)]] : [];
  });
}

export function disagreements(observations: readonly Observation[]): string[] {
  const found: string[] = [];
  let model: ClusterModel | undefined;
  for (const { story, report, writes, listings } of observations) {
    model = modelOf(report, model);
    for (const { name, standing, engine, tasks: shown, otherContainers } of model.nodes) {
      const compare = (what: string, said: readonly string[], real: readonly string[]) => {
        if (said.toSorted().join() !== real.toSorted().join())
          found.push(
            `${what} of ${name}: [${said.join()}], really [${real.join()}], after ${story}`,
          );
      };
      if (writes.has(name))
        compare('write', [`${standing === 'commits'}`], [`${writes.get(name)}`]);
      const isOff = report.nodes.some((node) => node.name === name && node.power === 'off');
      const listing = isOff ? [] : listings.get(name);
      if (!listing) continue;
      const linesOf = (containers: typeof otherContainers = []) =>
        containers
          .filter(({ state }) => state === 'running')
          .map(({ id, taskId = '' }) => `${id} ${taskId}`);
      const live = shown
        .filter(({ phase }) => phase === 'running' || phase === 'stale' || phase === 'stopping')
        .map(({ id, container }) => `${container?.id} ${id}`);
      compare('containers', linesOf(engine?.containers), listing);
      compare('tasks', [...live, ...linesOf(otherContainers)], listing);
    }
  }
  return found;
}
