import { expect, test } from 'vitest';
import {
  ORCHESTRATORS,
  simulateFailure,
  timeOf,
  type Failure,
  type Orchestrator,
} from './index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { InlineCluster } from '../../../host/inline/index.ts';

const [swarm, kubernetes, mesos] = ORCHESTRATORS;
const POWER: Failure = { kind: 'power', healsAtMs: 0 };
const cut = (seconds: number): Failure => ({ kind: 'cable', healsAtMs: seconds * 1000 });

/**
 * Simulates a node failure, and returns the seconds from the failure to each `Stage` (outage.ts) that was
 * reached.
 */
function stages(orchestrator: Orchestrator, failure: Failure, setting?: number) {
  const course = simulateFailure(orchestrator, failure, setting);
  const times = (['lost', 'replaced', 'back', 'stopped'] as const).flatMap((stage) => {
    const atMs = timeOf(course, stage);
    return atMs === undefined ? [] : [[stage, atMs / 1000] as const];
  });
  return Object.fromEntries(times);
}

test('the replica on a dead node is replaced after the sum of the default timers', () => {
  // On real swarms, the median is 12.45 s until the node is marked down, and 18.23 s until replacement.
  expect(stages(swarm, POWER)).toEqual({ lost: 12.5, replaced: 18 });
  expect(stages(kubernetes, POWER)).toEqual({ lost: 52.5, replaced: 353 });
  // Mesos declares the agent lost 75 s after the first unanswered ping.
  expect(stages(mesos, POWER)).toEqual({ lost: 82.5, replaced: 84 });
});

test('only Swarm runs two replicas when a cable is unplugged for a minute', () => {
  expect(stages(swarm, cut(60))).toEqual({ lost: 12.5, replaced: 18, back: 62.5, stopped: 63.5 });
  expect(stages(kubernetes, cut(60))).toEqual({ lost: 52.5, back: 67.5 });
  expect(stages(mesos, cut(60))).toEqual({ back: 67.5 });
});

test('the failure timeout is configurable', () => {
  expect(stages(swarm, cut(60), 30)).toEqual({ back: 75 });
  expect(stages(kubernetes, POWER, 0)).toEqual({ lost: 52.5, replaced: 53 });
  expect(stages(mesos, POWER, 20).lost).toBe(307.5);
});

test('with any settings, one replica remains in the end and only known components act', () => {
  for (const each of ORCHESTRATORS) {
    for (const setting of [each.setting.min, each.setting.defaultValue, each.setting.max]) {
      for (const seconds of [5, 20, 100, 360]) {
        const { replaced, stopped, back } = stages(each, cut(seconds), setting);
        expect(back).toBeGreaterThanOrEqual(seconds);
        expect(stopped === undefined).toBe(replaced === undefined);
      }
      for (const { by } of simulateFailure(each, cut(360), setting).events)
        expect(each.parts).toContain(by);
    }
  }
});

test(
  "the full swarm simulation matches the model's timing within half a heartbeat",
  { tags: ['slow'] },
  () => {
    const cluster = new InlineCluster({ seed: 1, nodes: 2, hub: 'real' });
    const run = (node: string, line: string) => cluster.exec(node, line).stdout;
    run(
      'node1',
      'docker pull -q alpine; docker swarm init; docker node update --availability pause node1',
    );
    const token = run('node1', 'docker swarm join-token -q worker').trim();
    run('node2', `docker swarm join --token ${token} 192.168.0.11:2377`);
    run('node1', 'docker service create -q --name one alpine sleep 1000');
    run('node1', 'docker node update --availability active node1');
    const from = cluster.now;
    cluster.chaos('crash node2');
    const runs = () => cluster.screen('node1').containers.some(({ State }) => State === 'running');
    expect(cluster.runUntil(runs, 60 * SECOND_US)).toBe(true);
    const seconds = (cluster.now - from) / SECOND_US;
    expect(Math.abs(seconds - stages(swarm, POWER).replaced!)).toBeLessThan(4);
  },
);
