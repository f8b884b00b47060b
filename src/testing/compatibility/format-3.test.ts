/** The meaning of files in format 3, and where it differs from format 2. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { playSurvivals } from '../../labs/checks/survival-runs.ts';
import { parseLab, readLab } from '../../labs/format/read-lab.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import { CarelessLearner } from '../../labs/slips/careless-learner.ts';
import { moves } from '../../labs/testdata/learner.ts';
import { reasonText } from '../../labs/translation/check-words.ts';
import { labCluster } from '../lab-cluster.ts';

const TEXT = readFileSync(join(import.meta.dirname, '../../../e2e/golden/format-3/lab.md'), 'utf8');
const [OLD, NEW] = [2, 3].map((format) =>
  parseLab('x', TEXT.replace('format: 3', `format: ${format}`)),
) as [Lab, Lab];
const goalIn = ({ steps }: Lab) => steps[0]!.checks[0]!;

/** What the goal says after some lines, in format 2 and in format 3. */
async function resultsAfter(lines: CarelessLearner['step']['solution'], labs = [OLD, NEW]) {
  const learner = new CarelessLearner(NEW, labCluster(NEW), []);
  await learner.begin();
  await learner.open();
  for (const line of lines) await learner.move(line);
  const view = learner.view();
  const goals = labs.map(goalIn);
  const scripts = await playSurvivals(goals, view.screens, () => learner.cluster.sandbox!());
  return goals
    .map((goal) => goal.evaluate({ ...view, scripts }))
    .map((result) => result.done || reasonText(result));
}

test('the golden lab', () => {
  expect(readLab('x', TEXT)).toMatchObject({ problems: [], lab: { format: 3 } });
  expect(goalIn(NEW).survival).toEqual({ ...goalIn(OLD).survival, timesStarts: true });
  expect(goalIn(OLD).survival).not.toHaveProperty('timesStarts');
});

test('only format 3 notices an API without a health check', { tags: ['slow'] }, async () => {
  expect(await resultsAfter([])).toEqual([
    true,
    'You update api to a working image. api has no health check, so its new tasks get requests before they listen.',
  ]);
});

test('a health check that tests nothing is noticed too', { tags: ['slow'] }, async () => {
  const line = 'docker service update -q --health-cmd true --health-interval 20ms api';
  expect(await resultsAfter(moves([line]), [NEW])).toEqual([
    expect.stringContaining('passes before its new tasks listen'),
  ]);
});

test('the golden lab’s solution passes', { tags: ['slow'] }, async () => {
  expect(await resultsAfter(NEW.steps[0]!.solution, [NEW])).toEqual([true]);
});
