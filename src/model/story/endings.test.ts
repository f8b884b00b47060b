/** A task is ended in each way that Swarm knows, and the story has to say which. */
import { expect, test } from 'vitest';
import { statementText, withoutReason } from './index.ts';
import type { Beat } from '../index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { sample } from '../../testing/sample.ts';
import { follow, textOf } from './testdata/audience.ts';

const base = new InlineCluster({ seed: 1, nodes: 2, managers: 1 });
base.runFor(5_000_000);
base.exec(
  'node1',
  `docker node update --label-add web=yes node2
  docker service create -q --name web --constraint node.labels.web==yes nginx:alpine`,
);

const create = (rest: string) => `docker service create -d --name app ${rest}`;
const onTask = (verb: string) => `ssh node2 'docker ${verb} $(docker ps -q)'`;
const CHECK = '--health-cmd "curl -f localhost:8080" --health-interval 2s';
const WHY = String.raw` \(why: service\)$`;

const withWhy = (beats: readonly Beat[]) =>
  beats
    .map((beat) => statementText(beat) + (beat.why ? ` (why: ${beat.why.type})` : ''))
    .join(' | ');

/** The line, the seconds to wait, and the story. */
const ENDINGS: readonly (readonly [string, number, string])[] = [
  [
    create(`${CHECK} nginx:alpine`),
    26,
    `^(?!.*(code 0|on purpose)).*app.1 fails its health check.*Tasks of app fail.*${WHY}`,
  ],
  [
    create(`${CHECK} --stop-grace-period 1s alpine sleep 99`),
    12,
    `^(?!.*137).*app.1 fails its health check.*${WHY}`,
  ],
  [
    create(`${CHECK} --restart-condition none nginx:alpine`),
    14,
    `fails its health check.*Tasks of app fail.*${WHY}`,
  ],
  [create('alpine'), 9, `app.1 exits with code 0.*on purpose.*${WHY}`],
  [
    create('--restart-condition none alpine'),
    9,
    `app.1 exits with code 0.*doesn’t restart.*${WHY}`,
  ],
  [create('--mode replicated-job alpine'), 9, 'exits with code 0.*app has completed 1/1 tasks$'],
  [create('alpine sh -c "exit 3"'), 4, `app.1 exits with code 3.*${WHY}`],
  [create('alpine nope'), 4, `app.1 fails to start.*${WHY}`],
  [
    create(`--limit-memory 32M python:3.12-slim python -c "a = 'x' * 10**8"`),
    30,
    `app.1 runs out of memory.*${WHY}`,
  ],
  [create('nginx:nope'), 9, `app.1 is rejected on .*: its image can’t be pulled.*${WHY}`],
  [
    create('--mount type=bind,src=/nope,dst=/a nginx:alpine'),
    12,
    `app.1 is rejected on .*: a mount is invalid.*${WHY}`,
  ],
  [
    'docker node update --label-rm web node2',
    4,
    `web.1 is rejected: it no longer fits on node2.*${WHY}`,
  ],
  [onTask('stop'), 4, `^The command stops the container of web.1.*${WHY}`],
  [onTask('kill'), 3, `^web.1 is killed .exit code 137.*${WHY}`],
  [onTask('rm -f'), 3, `web.1 is killed .exit code 137.*${WHY}`],
  ['chaos kill web.1', 3, `^web.1 is killed .exit code 137.*${WHY}`],
  ['chaos oom web.1', 3, `^web.1 runs out of memory and is killed.*${WHY}`],
  [
    'docker service scale -d web=0',
    4,
    '^Swarm scales web from 1 to 0 . Swarm stops web.1 on node2',
  ],
  [
    'docker service update -d --force web',
    6,
    '^Swarm starts updating web.*Swarm stops web.1 on node2',
  ],
  ['docker service rm web', 4, '^Swarm removes service web'],
  [
    'docker node update --availability drain node2',
    4,
    '^Swarm drains node2 . Swarm stops web.1 on node2',
  ],
  ['ssh node2 docker swarm leave', 25, '^node2 leaves the swarm.*marks node2 as Down'],
  ['docker node rm -f node2', 4, '^Swarm removes node2.*Swarm marks web.1 as orphaned'],
  ['chaos crash node2', 2, '^node2 powers off . web.1 is lost with node2'],
];

test.each(sample(ENDINGS, ENDINGS.length))('%s', (line, seconds, story) => {
  const { start } = follow(base.clone(), 500_000);
  expect(withWhy(start(line, seconds)())).toMatch(new RegExp(story));
});

test('an unsolved challenge hides the reason', { tags: ['slow'] }, () => {
  const story = follow(base.clone()).start(create(`${CHECK} nginx:alpine`), 14)();
  expect(textOf(story.map(withoutReason))).toMatch(/^(?!.*health).*app.1 fails/);
});

test.each([
  ['crash', 'web has 1/1 replicas running; docker service ls shows 2/1, counting lost tasks'],
  ['partition', 'The leader counts 2/1 replicas of web: an old one still runs'],
  ['freeze', 'The leader counts 2/1 replicas of web: an old one is frozen on node2'],
])(
  'after a %s, the story explains the count that Docker prints',
  { tags: ['slow'] },
  (fault, outcome) => {
    const cluster = base.clone();
    cluster.exec('node1', 'docker node update --label-add web=yes node1');
    const story = follow(cluster).start(`chaos ${fault} node2`, 40)();
    expect(cluster.exec('node1', "docker service ls --format '{{.Replicas}}'").stdout).toBe(
      '2/1\n',
    );
    expect(textOf(story.slice(-1))).toBe(outcome);
  },
);

test('the counts of two services are never added up', { tags: ['slow'] }, () => {
  const cluster = base.clone();
  cluster.exec('node1', 'docker node update --label-add web=yes node1');
  cluster.exec('node1', 'docker service create -q --name api --replicas 4 nginx:alpine');
  const story = textOf(follow(cluster).start('chaos partition node2', 40)());
  const listed = cluster.exec(
    'node1',
    "docker service ls --format '{{.Replicas}} replicas of {{.Name}}'",
  );
  for (const line of listed.stdout.trim().split('\n')) expect(story).toContain(line);
});

test('a manager that is powered on doesn’t become one', { tags: ['slow'] }, () => {
  const { start } = follow(base.clone(), 250_000);
  start('chaos crash node1', 5);
  expect(textOf(start('chaos start node1', 20)())).toMatch(/^node1 powers on(?!.*becomes a )/);
});
