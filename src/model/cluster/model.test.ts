import { beforeAll, describe, expect, test } from 'vitest';
import type { ClusterReport } from '../../host/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { partitionsOf, summarize } from '../../ui/views/raft/model.ts';
import { managerNamed, modelOf, nodeNamed, openPorts, type ClusterModel } from '../index.ts';
import { sceneOf } from '../scene/scene.ts';
import { inject, must, swarmWith } from './testdata/swarm.ts';

let three: InlineCluster;
beforeAll(() => void (three = swarmWith(3, 1)));

/** Follows the cluster as the page does, and returns the last model. */
function after(cluster: InlineCluster, seconds: number, ...faults: string[]): ClusterModel {
  let model = modelOf(cluster.report());
  inject(cluster, ...faults);
  model = modelOf(cluster.report(), model);
  cluster.runFor(seconds * SECOND_US);
  return modelOf(cluster.report(), model);
}

const standings = ({ managers }: ClusterModel) => managers.map(({ standing }) => standing);
const phasesOn = (model: ClusterModel, node: string) =>
  nodeNamed(model, node)!.tasks.map(({ phase }) => phase);
const raftSummary = (model: ClusterModel) => summarize(partitionsOf(model));
const canWrite = (cluster: InlineCluster, node: string) =>
  cluster.exec(node, `echo x | docker config create ${node} -`, { timeoutUs: SECOND_US })
    .exitCode === 0;

describe('quorum', () => {
  test('a ring of one-way cuts leaves no quorum in any view', { tags: ['slow'] }, () => {
    const model = after(
      three.clone(),
      90,
      'cut node1 to node2',
      'cut node2 to node3',
      'cut node3 to node1',
    );
    expect(standings(model)).toEqual(['no-quorum', 'no-quorum', 'no-quorum']);
    expect(sceneOf(model).quorums).toEqual([{ reachable: 1, total: 3, hasQuorum: false }]);
    expect(raftSummary(model)).toContain('No quorum');
  });

  test(
    'a manager that reaches two of five has no quorum, unless one of the two leads',
    { tags: ['slow'] },
    () => {
      const five = swarmWith(5, 0);
      const cuts = (node: string) => [3, 4, 5].map((other) => `cut ${node} node${other}`);
      const led = five.clone();
      expect(after(led, 30, ...cuts('node2')).managers[1]).toMatchObject({
        reachable: 2,
        standing: 'commits',
      });
      expect(canWrite(led, 'node2')).toBe(true);

      // The freeze keeps node2 from becoming the leader.
      after(five, 40, 'freeze node2', ...cuts('node1'));
      inject(five, 'cut node1 node2', 'thaw node2');
      after(five, 40);
      const model = after(five, 30, 'heal node1 node2');
      expect(model.managers[0]).toMatchObject({ reachable: 2, standing: 'no-quorum' });
      expect(canWrite(five, 'node1')).toBe(false);
      expect(sceneOf(model).partitions[0]![0]!.note).toEqual({ kind: 'no-quorum' });
      expect(raftSummary(model)).toContain('Changes fail on node1.');
    },
  );

  test('a leader that hears nobody accepts no writes, and steps down on time', () => {
    const cluster = three.clone();
    inject(cluster, 'election-timeout 20s');
    const model = after(cluster, 1, 'cut node2 to node1', 'cut node3 to node1');
    expect(sceneOf(model)).toMatchObject({
      acceptsWrites: false,
      quorums: [{ isLeaderCutOff: true }],
    });
    expect(after(cluster, model.managers[0]!.stepsDownIn! - 1).leader).toBe('node1');
    expect(after(cluster, 1).leader).toBeUndefined();
  });

  test('a firewall costs a manager its quorum, although no link is cut', { tags: ['slow'] }, () => {
    const cluster = three.clone();
    for (const peer of [12, 13])
      must(cluster, 'node1', `iptables -I INPUT -s 192.168.0.${peer} -j DROP`);
    expect(standings(after(cluster, 90))).toEqual(['no-leader', 'commits', 'commits']);
    must(cluster, 'node2', 'iptables -I INPUT -s 192.168.0.13 -j DROP');
    let model = after(cluster, 90);
    // Each election lets some requests through, which must not make the verdict flicker.
    for (let seconds = 0; seconds < 30; seconds += 2) {
      expect(standings(model)).toEqual(['no-quorum', 'no-quorum', 'no-quorum']);
      cluster.runFor(2 * SECOND_US);
      model = modelOf(cluster.report(), model);
    }
  });

  test.each([
    ['disk-full node1'],
    ['disk-full node2'],
    ['disk-full node2', 'disk-full node3'],
    ['loss all 100%'],
    ['block node1 2377/tcp'],
    ['block node2 2377/tcp'],
  ])('the verdict holds after %s', { tags: ['slow'] }, (...faults) => {
    const cluster = three.clone();
    for (const { name, standing } of after(cluster, 60, ...faults).managers)
      expect([name, standing === 'commits']).toEqual([name, canWrite(cluster.clone(), name)]);
  });

  test('two swarms are judged separately', () => {
    const cluster = three.clone();
    must(cluster, 'node4', 'docker swarm leave && docker swarm init');
    const model = after(cluster, 30, 'crash node2', 'crash node3');
    expect(model.swarms.map(({ hasQuorum }) => hasQuorum)).toEqual([false, true]);
    expect(model.nodes.map(({ swarm }) => swarm)).toEqual([0, 0, 0, 1]);
  });

  test('a manager that is off keeps its log, but not a log from the future', () => {
    const cluster = three.clone();
    const early = after(cluster, 1, 'crash node3');
    const past = cluster.report();
    expect(managerNamed(early, 'node3')!.raft.log).not.toEqual([]);
    const rewound = modelOf(past, after(cluster, 20, 'start node3'));
    expect(managerNamed(rewound, 'node3')).toMatchObject({ state: 'off', raft: { log: [] } });
  });
});

describe('tasks and containers', () => {
  test('a task runs on while its node is cut off from the leader', { tags: ['slow'] }, () => {
    const cluster = three.clone();
    const model = after(cluster, 60, 'cut node1 node3');
    expect(nodeNamed(model, 'node3')!.tasks).toMatchObject([
      { phase: 'stale', actual: 'running', isWanted: false },
    ]);
    expect(phasesOn(after(cluster, 90, 'heal'), 'node3')).toEqual([]);
  });

  test('the contents of a node that is off are unknown, and its tasks are lost', () => {
    const model = after(three.clone(), 1, 'crash node4');
    expect(nodeNamed(model, 'node4')).toMatchObject({
      engine: undefined,
      unknown: 'off',
      role: 'worker',
    });
    expect(phasesOn(model, 'node4')).toEqual(['lost']);
    expect(model.services[0]).toMatchObject({ running: 3, believedRunning: 4 });
  });

  test('a stopped daemon is not a power cut', () => {
    const cluster = three.clone();
    must(cluster, 'node3', 'systemctl stop docker docker.socket');
    const model = after(cluster, 1);
    expect(nodeNamed(model, 'node3')).toMatchObject({ power: 'on', unknown: 'daemon-stopped' });
    expect(managerNamed(model, 'node3')).toMatchObject({ state: 'stopped', standing: 'down' });
  });

  const withScreen = (report: ClusterReport, name: string, change: object) =>
    modelOf({
      ...report,
      screens: { ...report.screens, [name]: { ...report.screens[name]!, ...change } },
    });

  test('the tasks of a node that is not attached are as the leader believes', () => {
    const model = withScreen(three.report(), 'node4', { isUnattached: true, containers: [] });
    expect(nodeNamed(model, 'node4')).toMatchObject({
      unknown: 'unreported',
      tasks: [{ phase: 'running', actual: 'unknown' }],
    });
  });

  test('a port that a real engine lists for an exited container is not open', () => {
    const cluster = new InlineCluster({ seed: 1, nodes: 1 });
    must(cluster, 'node1', 'docker run -d -p 8080:80 nginx:1.28');
    const report = cluster.report();
    const portsIf = (State: string) => {
      const containers = report.screens['node1']!.containers.map((each) => ({ ...each, State }));
      return openPorts(withScreen(report, 'node1', { containers }).nodes[0]!);
    };
    expect(['running', 'exited'].map(portsIf)).toEqual([[8080], []]);
  });
});

describe('updates', () => {
  test('a rollback names the tasks that failed', { tags: ['slow'] }, () => {
    const cluster = three.clone();
    must(
      cluster,
      'node1',
      `docker service update -d --update-failure-action rollback --args "sh -c 'exit 1'" web`,
    );
    const [web] = after(cluster, 60).services;
    expect(web).toMatchObject({
      current: 4,
      update: { state: 'rollback_completed', failed: [{ phase: 'failed' }] },
    });
  });

  test(
    'versions are the same after a rewind, which reorders the keys of patched records',
    { tags: ['slow'] },
    () => {
      const cluster = three.clone();
      must(cluster, 'node1', 'docker service update -d --update-delay 1m --image nginx:1.29 web');
      cluster.runFor(30 * SECOND_US);
      const past = JSON.parse(JSON.stringify(cluster.report())) as ClusterReport;
      for (const { Spec } of past.screens['node1']!.cluster!.tasks)
        Object.assign(Spec, {
          ContainerSpec: Object.fromEntries(Object.entries(Spec.ContainerSpec!).reverse()),
        });
      must(cluster, 'node1', 'docker service update -d --image nginx:1.25 web');
      const { tasks } = modelOf(past, after(cluster, 10)).services[0]!;
      expect(tasks.map(({ version, isOld }) => `${version} ${isOld}`).sort()).toEqual([
        '1.28 true',
        '1.28 true',
        '1.28 true',
        '1.29 false',
      ]);
    },
  );
});

test('a partition of 30 nodes is reported', () => {
  const model = after(new InlineCluster({ seed: 1, nodes: 30 }), 0, 'partition node1,node4');
  expect(model.network.partitions.map(({ length }) => length)).toEqual([2, 28]);
});

test('facts that did not change keep their identity', () => {
  const cluster = three.clone();
  const before = modelOf(cluster.report());
  expect(modelOf(cluster.report(), before)).toBe(before);
  inject(cluster, 'freeze node4');
  const model = modelOf(cluster.report(), before);
  expect(model.nodes.map((node, i) => node === before.nodes[i])).toEqual([true, true, true, false]);
  const tasks = model.services[0]!.tasks;
  const kept = before.services[0]!.tasks;
  expect(tasks.filter((task) => !kept.includes(task))).toMatchObject([
    { node: 'node4', isFrozen: true },
  ]);
  expect(model.network).toBe(before.network);
  // A cut link changes no task.
  inject(cluster, 'cut node1 node2');
  expect(modelOf(cluster.report(), model).services).toBe(model.services);
});
