import { expect, test } from 'vitest';
import { parseLab } from '../format/read-lab';
import { learnerAt, moves } from '../testdata/learner';
import { RULES } from './rules';

test.each(RULES)('the rule $name decides its example', async ({ name, example }) => {
  const blocks = example.step.map(([kind, text]) => `~~~${kind}\n${text}\n~~~\n`).join('');
  const learner = await learnerAt(parseLab('x', `---\nnodes: 1\n---\n## Step\n${blocks}So.`), 1);
  await learner.follow(moves([example.typed, 'wait 3']));
  expect(learner.results[0]?.rule).toBe(name);
});
