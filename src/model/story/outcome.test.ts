import { describe, expect, test } from 'vitest';
import type { Beat } from '../index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { follow, textOf } from './testdata/audience.ts';

const base = new InlineCluster({ seed: 1, nodes: 5, managers: 3 });
base.startExec('node1', 'docker service create -q --name web -p 80:80 --replicas 6 nginx:1.28');
base.runFor(25_000_000);
const swarm = () => follow(base.clone());

const outcomeOf = (beats: readonly Beat[]) =>
  beats.filter(({ isOutcome }) => isOutcome).map((beat) => `${beat.tone}: ${textOf([beat])}`);

/** The different outcomes that a line has, second by second. */
function outcomesOver(seconds: number, line: string, { start, wait } = swarm()): string[] {
  const story = start(line, 0);
  const seen = Array.from({ length: seconds }, () => {
    wait(1);
    return outcomeOf(story()).join(' | ');
  });
  return seen.filter((text, i) => text !== seen[i - 1]);
}

test('failing requests are no good news, even if every task runs', { tags: ['slow'] }, () => {
  const { start } = swarm();
  start('chaos traffic 80 10', 2);
  expect(outcomeOf(start('chaos block node4 4789/udp', 8)())).toEqual([
    'broken: Client requests are still failing',
  ]);
  expect(outcomeOf(start('chaos mend', 8)()).join()).toMatch(/^good/);
});

test('a redeployed stack ends with the service that was updated', { tags: ['slow'] }, () => {
  const { start } = swarm();
  const deploy = (tag: string) =>
    `echo 'services: {db: {image: redis}, web: {image: "nginx:${tag}"}}' | docker stack deploy -c - shop`;
  start(deploy('1.28'), 20);
  expect(outcomeOf(start(deploy('1.29'), 30)())).toEqual([
    expect.stringMatching(/^good: .*shop_web/),
  ]);
});

const PAUSED = 'broken: A new task failed, so Swarm paused the update of web';

describe('a paused update', () => {
  test('ends the story of a node whose crash paused it', { tags: ['slow'] }, () => {
    const { start, model } = swarm();
    start('docker service update -d --image nginx:1.29 web', 5);
    start('chaos crash node4', 30);
    start('docker node update --availability drain node5', 1);
    const boot = start('chaos start node4', 30);
    expect(model().services[0]).toMatchObject({ running: 6, update: { state: 'paused' } });
    expect(outcomeOf(boot())).toEqual([PAUSED]);
    expect(outcomeOf(boot('raft'))).toEqual([PAUSED]);
  });

  test(
    'ends the story of every command that involves its service, and no other',
    { tags: ['slow'] },
    () => {
      const { start } = swarm();
      start('docker service update -d --update-order start-first --image nginx:nope web', 12);
      for (const line of [
        'curl -s localhost',
        'chaos skew node5 1s',
        'docker node update --label-add a node4',
      ])
        expect(outcomeOf(start(line, 2)()).at(-1), line).toBe(PAUSED);
      const notFound = start('curl -s localhost/nope', 2)();
      expect(notFound.flatMap(({ why }) => why?.type ?? [])).toContain('request');
      expect(outcomeOf(start('docker run -d --name own nginx:1.28', 2)())).toEqual([
        'good: own is running',
      ]);
    },
  );
});

describe('a rollback', () => {
  test('is reported as one until its end', { tags: ['slow'] }, () => {
    const cluster = swarm();
    cluster.start('docker service update -d --image nginx:1.29 web', 60);
    const outcomes = outcomesOver(45, 'docker service rollback -d web', cluster);
    expect(outcomes.join()).not.toContain('updat');
    expect(outcomes).toContain('pending: Swarm is still rolling back web: 3/6 replicas done');
    expect(outcomes.slice(-2)).toEqual([
      'pending: Swarm has rolled back 6/6 replicas of web, and is monitoring them',
      'good: Swarm rolled back web',
    ]);
  });

  test('that was asked for is not blamed on the failures before it', { tags: ['slow'] }, () => {
    const { start } = swarm();
    start('docker service update -d --image nginx:nope web', 12);
    expect(outcomeOf(start('docker service rollback -d web', 30)())).toEqual([
      'good: Swarm rolled back web',
    ]);
  });

  test('can be paused too', { tags: ['slow'] }, () => {
    const { start } = swarm();
    start('docker service update -d --image nginx:nope web', 12);
    start('docker service update -d --image nginx:1.28 web', 20);
    expect(outcomeOf(start('docker service rollback -d web', 20)()).at(-1)).toBe(
      'broken: A task failed, so Swarm paused the rollback of web',
    );
  });

  test('is news only to the commands that it overlaps', { tags: ['slow'] }, () => {
    const { start } = swarm();
    start('docker service update -d --update-failure-action rollback --image nginx:nope web', 1);
    const during = start('docker node update --availability drain node5', 40);
    expect(textOf(during())).toMatch(/failed, so Swarm rolled back web$/);
    const after = start('docker node update --availability drain node4', 20);
    expect(outcomeOf(after())).toEqual(['good: web has 6/6 replicas running']);
  });
});

describe('a write that a cut-off leader accepted', () => {
  const DISCARDED = 'node1 discards the uncommitted write “scale web to 4”';
  const WRITE = 'chaos partition node1; docker service update -d --replicas 4 web';

  test.each([
    ['a heal', 'true', 'chaos heal'],
    ['a reboot', 'chaos crash node1; chaos heal', 'chaos start node1'],
  ])('is reported as discarded after %s', { tags: ['slow'] }, (_, meanwhile, repair) => {
    const { start, wait } = swarm();
    const write = start(`true; ${WRITE}`, 2);
    expect(outcomeOf(write()).at(-1)).toMatch(/reached 1 of 3 managers/);
    wait(40);
    start(`true; ${meanwhile}`, 2, 'node2');
    const story = start(repair, 60);
    expect(textOf(story())).toContain(DISCARDED);
    expect(textOf(story('raft'))).toContain(DISCARDED);
    expect(outcomeOf(write())).toContain(`broken: ${DISCARDED}`);
  });

  test('is not told as discarded if it commits after all', { tags: ['slow'] }, () => {
    const { start } = swarm();
    start(`true; ${WRITE}`, 2);
    expect(textOf(start('chaos heal', 20)())).toMatch(/^(?!.*discard).*4\/4 replicas running$/);
  });
});

describe('a task that exits with code 0', () => {
  test.each(['--mode global', '--replicas 2'])(
    'is restarted on purpose, with %s',
    { tags: ['slow'] },
    (mode) => {
      const outcomes = outcomesOver(
        40,
        `docker service create -d --name job ${mode} alpine echo hi`,
      );
      expect(outcomes.join()).not.toContain('fail');
      expect(outcomes.at(-1)).toBe(
        'pending: Swarm restarts finished tasks of job on purpose: the restart condition is “any”',
      );
    },
  );

  test.each([
    ['--restart-condition on-failure', /^plain: Swarm doesn’t restart finished tasks of job/],
    ['--restart-condition none --mode global', /^plain: Swarm doesn’t restart finished tasks/],
    ['--mode replicated-job', /^good: job has completed 1\/1 tasks$/],
  ])('stays finished with %s', { tags: ['slow'] }, (flags, outcome) => {
    const outcomes = outcomesOver(15, `docker service create -d --name job ${flags} alpine true`);
    expect(outcomes.join()).not.toMatch(/fail|on purpose/);
    expect(outcomes.at(-1)).toMatch(outcome);
  });
});

test(
  'the tasks of a frozen node are told as frozen, before and after they are replaced',
  { tags: ['slow'] },
  () => {
    const { start, wait } = swarm();
    const freeze = start('chaos freeze node4', 2);
    expect(outcomeOf(freeze())).toEqual([
      'pending: The leader gets no heartbeats from node4, and may mark it Down',
      'broken: The leader counts 6/6 replicas of web, but 1 is frozen on node4',
    ]);
    wait(40);
    expect(textOf(freeze())).toMatch(/^(?!.*keeps running).*an old one is frozen on node4$/);
    expect(outcomeOf(start('chaos thaw node4', 20)())).toEqual([
      'good: web has 6/6 replicas running',
    ]);
  },
);

test(
  'a committed update is not told as uncommitted when its leader is cut off later',
  { tags: ['slow'] },
  () => {
    const { start } = swarm();
    const update = start('docker service update -d --image nginx:1.29 web', 1);
    start('chaos partition node1', 8);
    expect(textOf(update())).not.toContain('too few to commit');
  },
);

test('a repair that leaves its node Down says so', { tags: ['slow'] }, () => {
  const { start } = swarm();
  start('chaos partition node4', 0);
  start('chaos crash node4', 40);
  expect(outcomeOf(start('chaos heal', 10)())).toEqual(['broken: node4 is still Down']);
});

test('a partition still reports a node that crashes after it', () => {
  const { start } = swarm();
  const partition = start('chaos partition node4', 2);
  start('chaos crash node4', 2);
  expect(outcomeOf(partition()).join()).toMatch(/no heartbeats/);
});

test('a partition isn’t blamed for an earlier crash, and its count adds up', () => {
  const { start } = swarm();
  start('chaos crash node5', 40);
  const outcome = outcomeOf(start('chaos partition node4', 40)()).join();
  expect(outcome).not.toContain('node5');
  const counts = /counts (\d+)\/6 replicas of web: (\w+) old .*, and (\d) (?:is|are) lost/;
  const [, listed, old, lost] = counts.exec(outcome)!;
  expect(Number(listed)).toBe(6 + (Number(old) || 1) + Number(lost));
});

test('an outcome counts the problems that it has no room for', () => {
  const { start } = swarm();
  start('docker service create -d --name gpu --constraint node.labels.gpu==1 alpine', 1);
  start('docker service update -d --image nginx:nope web', 15);
  const story = start('chaos freeze node4', 2)();
  expect(story).toHaveLength(5);
  expect(outcomeOf(story)[0]).toMatch(/^\w+: 2 more problems with /);
  expect(outcomeOf(story).join()).toMatch(/gpu/);
  expect(outcomeOf(story).at(-1)).toBe(PAUSED);
});

test('a failure that Swarm has repaired plays no part in later scaling', { tags: ['slow'] }, () => {
  const { start, model } = swarm();
  start('docker kill $(docker ps -q)', 10);
  const down = start('docker service scale -d web=0', 10);
  expect(model().services[0]!.tasks).toEqual([]);
  expect(outcomeOf(down())).toEqual(['good: web has 0/0 replicas running']);
  expect(textOf(start('docker service scale -d web=6', 10)())).toContain(
    'New web.1 through web.6 start',
  );
});
