import { expect, test } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { after, block, labOf } from '../testdata/learner.ts';
import { RULES } from './rules.ts';

test.each(RULES)('the rule $name decides its example', async ({ name, example }) => {
  const blocks = example.step.map(([kind, text]) => block(kind, text)).join('');
  const learner = await after(labOf('true', blocks), 1, example.typed);
  expect(learner.results[0]?.rule).toBe(name);
});

test.each(
  sample(
    [
      ['y', 'same actions'],
      ['n', undefined],
    ],
    2,
  ),
)('a prune whose question gets the answer "%s" is decided by %s', async (answer, rule) => {
  const lab = labOf('docker create --name old alpine', block('run', 'docker system prune -f'));
  const learner = await after(lab, 1, `echo ${answer} | docker system prune`);
  expect(learner.results[0]?.rule).toBe(rule);
  expect(learner.trouble).toBeUndefined();
});
