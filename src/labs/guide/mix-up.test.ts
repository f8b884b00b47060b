/** Tests that a step's command doesn't count if it runs on another object, or fails for another reason. */
import { expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { causeText } from '../advice/advise.ts';
import type { CarelessLearner } from '../slips/careless-learner.ts';
import { after, moves, verdicts } from '../testdata/learner.ts';

async function said(learner: CarelessLearner) {
  await learner.inspect();
  const advice = await learner.advice();
  return advice && causeText(advice);
}

const unmet = (learner: CarelessLearner) => learner.unmet.map(({ sentence }) => sentence);
function stepNamed(id: string, step: string, ...lines: string[]) {
  const lab = ownLab(id);
  return after(lab, lab.steps.findIndex((each) => each.id === step) + 1, ...lines);
}

const FOLLOW = ownLab('follow-a-request');

test('the same refusal for another container settles no prediction', async () => {
  const learner = await after(ownLab('01-first-container'), 8, 'docker rm site');
  expect(await said(learner)).toBe('Your command works on `site`, but this step is about `web`.');
  expect(verdicts(learner)).toEqual(['run']);
  await learner.follow(moves(['docker rm web']));
  expect(await said(learner)).toBeUndefined();
  expect(verdicts(learner)).toEqual(['wrong']);
});

test(
  'a refused value isn’t the failure that a prediction expects',
  { tags: ['slow'] },
  async () => {
    const ping = 'docker run --rm --network street alpine ping -c 1s -W 2 $IP';
    const lookup = "IP=$(docker inspect store -f '{{.NetworkSettings.Networks.shop.IPAddress}}')";
    expect(verdicts(await after(ownLab('04-networks'), 7, lookup, ping))).toEqual(['run']);
  },
);

test.each(['chaos delay shop_cache 3s', 'chaos delay api 5s'])(
  '%s has the symptom of a slow database, but counts for nothing',
  { tags: ['slow'] },
  async (line) => {
    const learner = await after(FOLLOW, 3, line, 'wait 3');
    expect(await said(learner)).toMatch(/`shop_(cache|api)`, but this step is about `shop_db`/);
    expect(unmet(learner)).toEqual(['Only db is slow']);
    expect(verdicts(learner)).toEqual(['run']);
  },
);

test('a delay counts by any name, once the wrong one has ended', { tags: ['slow'] }, async () => {
  const learner = await after(FOLLOW, 3, 'chaos delay cache 3s', 'chaos delay db 3s', 'wait 3');
  await learner.inspect();
  expect(unmet(learner)).toEqual(['Only db is slow']);
  await learner.follow(moves(['chaos delay cache off']));
  expect(await learner.finish()).toBe(true);
  expect(await said(learner)).toBeUndefined();
  expect(verdicts(learner)).toEqual(['wrong']);
});

test.each([
  [['docker service update -d --env-add TIMEOUT=0.5s shop_api']],
  [['docker service update -d --env-add TIMEOUT=0.5 shop_api', 'chaos delay shop_db off']],
])('%j isn’t a timeout for a slow database', { tags: ['slow'] }, async (lines) => {
  const learner = await after(FOLLOW, 5, ...lines);
  await learner.inspect();
  expect(unmet(learner)).toContainEqual(expect.stringMatching(/^api has a timeout/));
});

const slow = { tags: ['slow' as const] };

test('a read that the engine refuses isn’t one that fails halfway', slow, async () => {
  const logs = (tail: string) => `docker service logs --tail ${tail} shop`;
  const learner = await stepNamed(
    '11-logs',
    'read-logs-after-a-node-fails',
    'chaos crash node3',
    logs('3s'),
  );
  expect(verdicts(learner)).toEqual(['run']);
  await learner.follow(moves([logs('5'), 'wait 3']));
  expect(verdicts(learner)).toEqual(['wrong']);
});

test('a write that fails on another manager isn’t the isolated leader’s', slow, async () => {
  const write =
    'node2$ chaos partition node1 / node2,node3; docker service create -d --name lost nginx';
  const learner = await stepNamed('11-crossed-out', 'write-to-an-isolated-leader', write);
  expect(await said(learner)).toMatch(/node1/);
  expect(verdicts(learner)).toEqual(['run']);
});

test('traffic to another node doesn’t test the load balancer', slow, async () => {
  const traffic = (node: string) => [`node4$ chaos traffic 80 10 on ${node}`, 'wait 7'];
  const learner = await stepNamed(
    '10-one-port',
    'test-through-the-load-balancer',
    ...traffic('node1'),
  );
  expect(await said(learner)).toBe(
    'Your command works on `node1`, but this step is about `node4`.',
  );
  expect(verdicts(learner)).toEqual(['run']);
  expect(unmet(learner)).toEqual(['The requests go through the load balancer']);
  await learner.follow(moves(traffic('node4')));
  expect(await learner.finish()).toBe(true);
});

test('a directory in a file’s place isn’t a file with other text', slow, async () => {
  const run = 'node4$ docker run -d -v /root/outside.conf:/etc/nginx/conf.d/default.conf nginx';
  const learner = await stepNamed('10-one-port', 'add-an-external-load-balancer', run);
  expect(await said(learner)).toMatch(/directory/);
  expect(learner.differences.map(({ aspect }) => aspect)).not.toContain('text');
});

test('a command that an exercise spells out is about its object too', slow, async () => {
  const learner = await after(ownLab('08-two-copies'), 1, 'chaos traffic 80 10 on node2');
  expect(await said(learner)).toBe(
    'Your command works on `node2`, but this step is about `node1`.',
  );
});
