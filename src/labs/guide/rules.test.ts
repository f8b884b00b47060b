import { expect, test } from 'vitest';
import { after, block, labOf } from '../testdata/learner';
import { RULES } from './rules';

test.each(RULES)('the rule $name decides its example', async ({ name, example }) => {
  const blocks = example.step.map(([kind, text]) => block(kind, text)).join('');
  const learner = await after(labOf('true', blocks), 1, example.typed);
  expect(learner.results[0]?.rule).toBe(name);
});
