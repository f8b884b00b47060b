import { describe, expect, test } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { nodeNamed } from '../index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { follow, textOf } from './testdata/audience.ts';

/** node1 leads node2 and node3, and each of the five nodes runs one task. */
const base = new InlineCluster({ seed: 1, nodes: 5, managers: 3 });
base.startExec('node1', 'docker service create -q --name web -p 80:80 --replicas 5 nginx:1.25');
base.runFor(25_000_000);
const swarm = (stepUs?: number) => follow(base.clone(), stepUs);

describe.each([500_000, 2_000_000])('with an update every %i µs', (stepUs) => {
  test('a drain right after a heal tells only its own effects', { tags: ['slow'] }, () => {
    const { start } = swarm(stepUs);
    start('chaos partition node1,node4', 60);
    const heal = start('chaos heal', 0);
    const drain = start('docker node update --availability drain node5', 60, 'node2');
    expect(textOf(drain())).toMatch(/^Swarm drains node5.*stops web.\d on node5.*5\/5 replicas/);
    expect(textOf(drain())).not.toMatch(/Ready|leader|Links/);
    expect(textOf(heal())).toMatch(/^Links are restored.*node1 and node4 are Ready again/);
    expect(textOf(heal())).not.toContain('drains');
  });

  test('two faults of one instant each keep their consequences', { tags: ['slow'] }, () => {
    const { start } = swarm(stepUs);
    const crash = start('chaos crash node1', 0);
    const split = start('chaos partition node5', 70);
    expect(textOf(crash())).toMatch(/^node1 powers off.*becomes the leader.*marks node1 as Down/);
    expect(textOf(split())).toMatch(/^The network splits.*marks node5 as Down/);
    expect(textOf(split())).not.toMatch(/becomes the leader|powers off/);
  });
});

test('an update, a crash and an unrelated command overlap', { tags: ['slow'] }, () => {
  const { start } = swarm();
  start('chaos traffic 80 2', 1);
  const update = start('docker service update -d --image nginx:1.24 web', 6);
  const crash = start('chaos crash node5', 2);
  const volume = start('docker volume create data', 30);
  expect(textOf(update())).toMatch(/^(?!.*node5).*one at a time.*still updating/);
  expect(textOf(crash())).toMatch(/requests fail.*marks node5 as Down/);
  expect(textOf(volume())).toBe('Volume data is ready');
  expect(textOf(start('chaos start node5', 9)())).toMatch(/learns that old web.\d has exited/);
});

test('a line that acts late keeps its effects from a newer command', { tags: ['slow'] }, () => {
  const { start } = swarm();
  const scale = start(
    'sleep 3; docker service scale -d web=6; sleep 2; docker run -d alpine sleep 4',
    1,
  );
  const pause = start('docker node update --availability pause node5', 15);
  expect(textOf(scale())).toMatch(/^Swarm scales web from 5 to 6.*New web.6/);
  expect(textOf(pause())).toBe('Swarm stops assigning tasks to node5');
});

test.each([
  ['crash', 'start', 'node5 powers off', 'node5 powers on'],
  ['freeze', 'thaw', 'node5 freezes', 'node5 is no longer frozen'],
])('a %s and a %s right after it each keep their own event', (fault, repair, down, up) => {
  const { start } = swarm();
  const stories = [start(`chaos ${fault} node5`, 1), start(`chaos ${repair} node5`, 1)];
  expect(stories.map((story) => textOf(story().slice(0, 1)))).toEqual([down, up]);
});

test(
  'a firewall rule has consequences, although the model does not show it',
  { tags: ['slow'] },
  () => {
    const block = swarm().start('iptables -A OUTPUT -p tcp --dport 2377 -j DROP', 30, 'node4');
    expect(textOf(block())).toMatch(/marks node4 as Down.*New web/);
  },
);

test('the repair of a quorum tells the write that it lets commit', { tags: ['slow'] }, () => {
  const { start } = swarm();
  start('chaos crash node2 node3', 1);
  start('docker service scale -d web=6', 2);
  expect(textOf(start('chaos start node3', 30)())).toMatch(/^(?!.*Down).*scales web from 5 to 6/);
});

test(
  'a heal explains the deposed leader, and has a good outcome only at the end',
  { tags: ['slow'] },
  () => {
    const { start, wait } = swarm();
    start('chaos partition node1,node4', 60);
    const heal = start('chaos heal', 1);
    const outcomes = new Set<string>();
    for (let i = 0; i < 60 && heal().at(-1)!.tone !== 'good'; i++) {
      outcomes.add(textOf(heal().slice(-1)));
      wait(1);
    }
    const story = textOf(heal());
    expect(story).toMatch(/steps down: node1 has a higher term.*becomes the leader.*5\/5 replicas/);
    expect(outcomes).toContain('No leader yet: node1 can’t win with an outdated log');
    wait(20);
    expect(textOf(heal())).toBe(story);
  },
);

test.each(
  sample(
    [
      ['chaos restart node4', 10, /^node4 powers off \| node4 powers on.*5\/5 replicas running$/],
      ['ssh node5 docker swarm leave', 5, /^node5 leaves the swarm.*no heartbeats from node5/],
      ['docker service update -d --image ngnix web', 12, /^(?!.*replaces).*rejected.*paused/],
      ['docker kill $(docker ps -q)', 10, /^web.\d is killed \(exit code 137\) \| New web/],
      [
        'docker service create -d alpine sh -c "sleep 3; false"',
        20,
        /After repeated failures, 1\/1/,
      ],
    ],
    3,
  ),
)('%s', (line, seconds, story) => expect(textOf(swarm().start(line, seconds)())).toMatch(story));

test('an update tells its parallelism and order', { tags: ['slow'] }, () => {
  const { start } = swarm();
  for (const [command, pace] of [
    ['update --image nginx:1.24', 'tasks one at a time (stop-first)'],
    [
      'update --force --update-parallelism 2 --update-order start-first',
      'tasks 2 at a time (start-first)',
    ],
    ['update --force --update-parallelism 0', 'all tasks at once (start-first)'],
    ['rollback', 'tasks one at a time (stop-first)'],
  ]) {
    const story = start(`docker service ${command} -d web`, 40);
    expect(textOf(story().slice(1, -1))).toBe(`Swarm replaces ${pace}`);
  }
});

test('an update that only places pending tasks replaces none', { tags: ['slow'] }, () => {
  const { start } = swarm();
  start(
    'docker service create -d --name api --replicas 7 --replicas-max-per-node 1 nginx:1.25',
    10,
  );
  const story = textOf(start('docker service update -d --replicas-max-per-node 0 api', 30)());
  expect(story).toMatch(/^(?!.*replaces).*7\/7/);
});

test.each([
  ['node4', 'systemctl stop docker'],
  ['node2', 'systemctl restart docker'],
  ['node4', 'chaos stop node4'],
])('%s stays in the swarm after `%s`', { tags: ['slow'] }, (node, line) => {
  const { start, wait, model } = swarm();
  const story = start(line, 1, node);
  expect(nodeNamed(model(), node)!.role).not.toBe('standalone');
  wait(30);
  expect(textOf(story())).toMatch(/^The Docker daemon stops(?!.*(leaves|becomes a))/);
});

test.each(sample(['20.10.24', '29.7.2'], 2))(
  'a push names its layers on Docker %s',
  (engineVersion) => {
    const cluster = new InlineCluster({ nodes: 1, engineVersion });
    const { start } = follow(cluster);
    cluster.writeFile('node1', '/root/Dockerfile', 'FROM alpine\nRUN touch /a\nCOPY app /\n');
    start('docker login -u alice -p secret', 2);
    const push = (content: string) => {
      start(`echo ${content} > app; docker build -t alice/app .`, 10);
      return textOf(start('docker push -q alice/app', 5)());
    };
    expect(push('one')).toMatch(/uploads \d layers, up to COPY/);
    expect(push('two')).toMatch(
      /reuses 2 layers, up to RUN touch \/a \| Docker uploads 1 layer: COPY.*now has/,
    );
  },
);
