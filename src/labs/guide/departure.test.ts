/** Tests that the guide states a step's conclusion, a trouble or a failure only while it is true. */
import { expect, test } from 'vitest';
import { commandFacts } from '../../model/index.ts';
import { ownLab } from '../../testing/own-labs.ts';
import { cardNote, nextCard } from '../progress/cards.ts';
import type { CarelessLearner } from '../slips/careless-learner.ts';
import { after, block, labOf, learnerAt, moves } from '../testdata/learner.ts';
import { goneText, settingText } from './words.ts';

const settings = ({ differences }: CarelessLearner) =>
  differences.map((each) => settingText(each, 'own'));

const STOP = 'docker stop -t 0 $(docker ps -q)';
const CLEAN_UP = labOf(
  'docker run -d --name hello alpine sleep 1d; docker tag alpine mine',
  [block('run', STOP), block('run', 'docker system prune -f')].join('Then:\n') +
    block('check', 'node1 has no containers'),
);

test('a prune that comes too early does no harm, and has to be run again', async () => {
  const learner = await after(CLEAN_UP, 1, 'docker system prune -f');
  expect(learner.trouble).toBeUndefined();
  expect(await learner.advice()).toMatchObject({ remark: { tip: { kind: 'too-early' } } });
  await learner.follow(moves([STOP, 'wait 3']));
  expect([learner.trouble, learner.hold]).toEqual([undefined, expect.stringMatching(/untried/)]);
  await learner.follow(moves(['docker system prune -f', 'wait 3']));
  expect([learner.unmet, learner.departure]).toEqual([[], undefined]);
});

test('a prune that takes the images too is named', { tags: ['slow'] }, async () => {
  const lab = ownLab('02-images-in-layers');
  const { departure } = await after(lab, 7, STOP, 'docker system prune -af');
  expect(departure!.cards).toEqual([2]);
  expect(goneText(departure!.gone)).toMatch(/removed more .*`python-hello-world`/);
});

test('another removal with the same result keeps the conclusion', { tags: ['slow'] }, async () => {
  expect((await after(CLEAN_UP, 1, 'docker rm -f hello')).departure).toBeUndefined();
});

test('a container on one network isn’t said to be on both', { tags: ['slow'] }, async () => {
  const run = 'docker run -d --name store --network shop redis';
  const lines = ['docker network create shop', 'docker rm -f store', run];
  const learner = await after(ownLab('04-networks'), 3, ...lines);
  expect([learner.departure?.cards, settings(learner)]).toEqual([
    [2],
    ['without --network bridge'],
  ]);
});

test('text that is read ahead is the lab’s, until its command has run', async () => {
  const learner = await learnerAt(labOf('true', block('run', 'docker network create a')), 1);
  learner.progress = nextCard(learner.progress);
  await learner.inspect();
  expect(learner.departure?.cards).toEqual([1]);
  await learner.follow(moves(['docker network create a', 'wait 3']));
  expect(learner.departure).toBeUndefined();
});

test('a failure is shown only until the next command', async () => {
  const lab = labOf('docker volume create a', block('run', 'docker network create a/b c'));
  const learner = await after(lab, 1, 'docker network create a/b c');
  const note = () => cardNote(lab, learner.progress, learner.view().commands!.map(commandFacts));
  expect(note()).toBe('failed');
  await learner.follow(moves(['docker volume rm a']));
  expect(note()).toBe('untried');
});

test('a consequence of an earlier command says so', { tags: ['slow'] }, async () => {
  const run = 'docker run -d --name web -p';
  const lab = labOf('true', block('run', `${run} 80:80 nginx`) + block('run', 'curl localhost'));
  const learner = await after(lab, 1, `${run} 81:80 nginx`, 'curl localhost');
  expect(learner.consequence).toEqual({ kind: 'failed' });
  await learner.follow(moves(['docker ps']));
  expect(learner.consequence).toEqual({ kind: 'earlier' });
});

test('a setting that nobody typed isn’t shown as an option', { tags: ['slow'] }, async () => {
  const token = '$(ssh node1 docker swarm join-token -q manager)';
  const join = `node2$ docker swarm join --token ${token} 192.168.0.11:2377`;
  expect(settings(await after(ownLab('01-swarm'), 2, join))).toEqual(['role manager']);
});

test('a new swarm isn’t blamed for a node that never joined', { tags: ['slow'] }, async () => {
  const learner = await learnerAt(ownLab('01-swarm'), 1);
  for (let skipped = 0; skipped < 4; skipped++) learner.next();
  // The learner types before the guide has looked at the step.
  await learner.follow(moves(['docker swarm init', 'wait 3']));
  await learner.inspect();
  expect([learner.trouble !== undefined, learner.blame]).toEqual([true, undefined]);
});

test('a mount is named by the field that differs', { tags: ['slow'] }, async () => {
  const mount = 'type=bind,src=/etc/hostname,dst=/usr/share/nginx/html/index.html';
  const update = `docker service update nginx1 --mount-add ${mount}`;
  expect(settings(await after(ownLab('01-swarm'), 8, update))).toEqual(['--mount-add without ro']);
});

test('docker logs and docker exec count for Compose’s', { tags: ['slow'] }, async () => {
  const lines = ['docker logs shop-web-1', 'docker exec -it shop-store-1 redis-cli get visits'];
  expect((await after(ownLab('05-compose'), 9, ...lines)).hold).toBeUndefined();
});
