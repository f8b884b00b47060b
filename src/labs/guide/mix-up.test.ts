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
