/** Tests of when a goal appears, and of the observations that a learner gets to see. */
import { expect, test } from 'vitest';
import type { Reason } from '../../sim/conditions/index.ts';
import type { StepRehearsal } from '../effects/rehearsal.ts';
import { parseLab } from '../format/read-lab.ts';
import { goToStep } from '../progress/progress.ts';
import { reasonText } from '../translation/check-words.ts';
import { partsOfGoals, plainReason, shownGoals } from './shown-goals.ts';

const block = (kind: string, ...lines: string[]) => `~~~${kind}\n${lines.join('\n')}\n~~~`;
const [SITE, SHOP] = ['site', 'shop'].map((name) => `docker run -d --name ${name} nginx`);
const LAB = parseLab(
  'a',
  [
    '---\nformat: 2\nnodes: 1\n---\n## Start two',
    block('run', SITE!),
    block('predict', 'Is the image pulled again?', '- [ ] Yes', '- [x] No'),
    block('task', 'Start `shop`.'),
    block('check', 'container site is running on node1', '[Both run] node1 runs 2 containers'),
    block('solution', `node1$ ${SITE}`, 'wait 1', `node1$ ${SHOP}`),
  ].join('\n'),
);
const STEP = LAB.steps[0]!;
const PLAYED: StepRehearsal = {
  setup: {},
  lines: [{}, { goals: [0] }, { goals: [1] }],
  standing: [],
  kept: [],
  isSolved: true,
};

test('a goal belongs to the command or task that reaches it, or else to the last one', () => {
  expect(partsOfGoals(STEP, PLAYED)).toEqual([0, 2]);
  expect(partsOfGoals(STEP, undefined)).toEqual([2, 2]);
});

test.each([
  ['on arrival', 0, [], false, [true, false]],
  ['during the prediction', 1, [], true, [false, false]],
  ['with the task', 1, [1], true, [false, true]],
  ['after reading ahead', 1, [1], false, [true, true]],
])('the goals that are shown %s', (_, open, answered, done, shown) => {
  const results = [done, false].map((each) => ({ done: each, begun: false }));
  const progress = { ...goToStep(LAB, 0), cards: { open }, answered, results };
  expect(shownGoals(STEP, progress, [0, 2])).toEqual(shown);
});

test.each<[Reason, string | undefined]>([
  [{ kind: 'too-many', have: 4, want: 2 }, undefined],
  [{ kind: 'too-few', have: 1, want: 2 }, '1 of 2 so far'],
  [{ kind: 'script-failed' }, undefined],
  [{ kind: 'docker-error', text: 'No such container: shop' }, 'no container is named shop'],
  [{ kind: 'docker-error', text: 'get pages: no such volume' }, 'no volume is named pages'],
  [{ kind: 'docker-error', text: 'service web not found' }, 'no service is named web'],
  [{ kind: 'docker-error', text: 'invalid filter' }, undefined],
])('the observation %j reads %s', (seen, text) => {
  const result = { done: false, begun: false, reason: seen };
  const reason = plainReason(STEP.checks[1]!, result);
  expect(reason && reasonText({ ...result, reason })).toBe(text);
});

test('a goal whose wording counts nothing shows no count', () => {
  const check = { ...STEP.checks[1]!, goal: 'The manager noticed the failure' };
  const reason = { kind: 'too-few', have: 2, want: 3 } as const;
  expect(plainReason(check, { done: false, begun: true, reason })).toBeUndefined();
});
