/** Tests that the swarm's picture draws a goal until the cluster reaches it. */
import { beforeAll, expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { objectsOf } from '../../../labs/lab/goal-objects.ts';
import { parseCheck } from '../../../labs/texts.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { modelOf } from '../../../model/index.ts';
import { sample } from '../../../testing/sample.ts';
import { withNodeGoals } from './goals.ts';
import { selectScene } from '../swarm/model.ts';
import { swarmGoals } from './swarm-goals.ts';

let base: InlineCluster;
beforeAll(() => {
  base = new InlineCluster({ seed: 1, nodes: 2, managers: 1 });
  base.runFor(10 * SECOND_US);
  base.exec('node1', 'docker service create -q --name web --replicas 2 -p 80:80 nginx:1.28');
});

function drawn(sentence: string, line: string): string[] {
  const cluster = base.clone();
  expect(cluster.exec('node1', line)).toMatchObject({ exitCode: 0 });
  cluster.runFor(3 * SECOND_US);
  const model = modelOf(cluster.report());
  const goals = objectsOf(parseCheck(sentence)!);
  const clock = { now: cluster.now, speed: 1, paused: true };
  const { nodes } = withNodeGoals(selectScene({ model, clock, heartbeats: {} }), goals);
  return [
    ...swarmGoals(goals, model).map(({ label }) => label),
    ...nodes.flatMap((node) => node.goals ?? []),
  ];
}

test.each(
  sample(
    [
      ['service web is gone', 'remove service web', 'docker service rm web'],
      ['service web is scaled to 0', '0 tasks of web', 'docker service scale web=0'],
      ['traffic is flowing to port 80', 'traffic to port 80', 'chaos traffic 80 10'],
      ['node2 is switched off', 'powered off', 'chaos crash node2'],
      [
        'every running task of web uses nginx:1.29',
        'web runs nginx:1.29',
        'docker service update --image nginx:1.29 web',
      ],
    ],
    3,
  ),
)('"%s" is drawn as "%s" until it holds', (sentence, label, line) => {
  expect([drawn(sentence, 'true'), drawn(sentence, line)]).toEqual([[label], []]);
});

test('a node without power shows only goals about its state', () => {
  expect(drawn('node2 is switched on', 'chaos crash node2')).toEqual(['powered on']);
  expect(drawn('node2 has the label a=b', 'chaos crash node2')).toEqual([]);
});
