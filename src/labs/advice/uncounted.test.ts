/** Tests of the advice about commands that work but don't count, and of how long advice and Undo last. */
import { expect, test } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { ownLab } from '../../testing/own-labs.ts';
import type { CarelessLearner } from '../slips/careless-learner.ts';
import { falseSentences } from '../slips/statements.ts';
import { after, learnerAt, moves } from '../testdata/learner.ts';
import { causeText, undoneBy } from './advise.ts';

async function said(learner: CarelessLearner) {
  const advice = await learner.advice();
  return advice && causeText(advice);
}

const LAYERS = '02-images-in-layers';
const LOGIN = 'docker login -u maria -p secret';

test.each<[string, number, string[], string | RegExp]>([
  [
    '01-first-container',
    10,
    ['docker run --name shop -p 9090:80 nginx'],
    /^Ctrl-C stopped `shop`, because/,
  ],
  [
    '02-images',
    8,
    [
      'docker tag python-hello-world python-hello-world:2',
      'docker run -d -p 5002:5000 python-hello-world:2',
    ],
    /`python-hello-world:2` is only another name for the old image/,
  ],
  [LAYERS, 1, ['docker login -u sam -p secret'], /4 to 30 lowercase .* `sam` can't be one/],
  [LAYERS, 1, [LOGIN], 'That worked, but this step needs `alice` instead of `maria`.'],
  [
    LAYERS,
    1,
    [LOGIN, 'docker tag python-hello-world maria/app', 'docker push maria/app'],
    /needs `alice\/python-hello-world` instead of `maria\/app`/,
  ],
  [
    LAYERS,
    6,
    ['docker build -t second .'],
    '`.` is the build context, so Docker built from `/root`, not from `/root/second`.',
  ],
  [
    '01-swarm',
    2,
    ['node2$ docker swarm join --token {manager-token} 192.168.0.11:2377'],
    /^That was the manager token, so node2 joined as a manager/,
  ],
  ['01-swarm', 4, ['docker node ls'], 'You ran that on node1, but this step runs it on node2.'],
  [
    '04-stack',
    5,
    ['docker exec $(docker ps -qf name=_web) cat /usr/share/nginx/html/index.html'],
    'You ran that on node1, but this step runs it on node2.',
  ],
  ['03-cache-order', 4, ['docker build -t page2 page'], /^You named it `page2`, but/],
  [
    '03-push-again',
    3,
    ['docker tag page:1 alice/page'],
    /`alice\/page:1` instead of `alice\/page`/,
  ],
  ['03-push-again', 3, ['node2$ docker login -u alice -p harbour'], /^You ran that on node2, but/],
  ['01-swarm', 10, ['docker rm -f hello'], /^`hello` is a service, and `docker rm`/],
  ['capacity', 3, ['docker service scale shop=4'], /to 4, but fewer replicas would do/],
  ['capacity', 3, ['docker service scale shop=2'], /to 2, but this step needs more/],
  ['08-two-copies', 2, ['chaos crash node3'], /^node3 had no .* `web.1` runs on node4/],
])('in %s, step %i, %j is explained truly', { tags: ['slow'] }, async (id, step, lines, text) => {
  const before = await learnerAt(ownLab(id), step);
  const learner = before.fork();
  learner.patienceUs = 20 * SECOND_US;
  await learner.follow(moves([...lines, 'wait 3']));
  await learner.inspect();
  expect(await said(learner)).toMatch(text);
  expect(await falseSentences(learner, before)).toEqual([]);
});

test('a tip about "that" command ends with the next one', async () => {
  const learner = await after(ownLab('01-first-container'), 1, 'docker run -d --name wbe nginx');
  expect(await said(learner)).toMatch(/^You named it `wbe`/);
  await learner.follow(moves(['docker ps']));
  expect(await said(learner)).toBeUndefined();
});

test('a forced removal of nothing isn’t said to have changed it', { tags: ['slow'] }, async () => {
  expect(await said(await after(ownLab('04-volumes'), 3, 'docker rm -f web2'))).toBeUndefined();
});

test('no fix finishes the removal of what the step keeps', { tags: ['slow'] }, async () => {
  const learner = await after(ownLab('04-volumes'), 7, 'docker volume rm pages');
  expect(await learner.fix((await learner.advice())!)).toBeUndefined();
});

test('Undo survives a failed retry, and takes back the slip', { tags: ['slow'] }, async () => {
  const create = 'docker service create --name nginx1 -p 80:80 nginx:';
  const learner = await learnerAt(ownLab('01-swarm'), 5);
  learner.patienceUs = 10 * SECOND_US;
  await learner.follow(moves([`${create}1.82`, `${create}1.28`, 'wait 3']));
  const [slip] = learner.view().commands!;
  expect(undoneBy((await learner.advice())!, learner.situation())).toBe(slip!.id);
});

test('Undo isn’t offered for an unrelated command before a failure', async () => {
  const lines = ['docker run -d --name mine nginx', 'docker run -d --name web ngnix'];
  const learner = await after(ownLab('01-first-container'), 1, ...lines);
  expect(undoneBy((await learner.advice())!, learner.situation())).toBeUndefined();
});
