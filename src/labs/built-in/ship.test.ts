/** Tests that the course can be solved, and that its drills judge solutions rightly on any cluster. */
import { describe, expect, test } from 'vitest';
import { labCluster } from '../../testing/lab-cluster.ts';
import { IS_GATE } from '../../testing/sample.ts';
import { withAlternative } from '../authoring/plays.ts';
import { Learner } from '../authoring/verify.ts';
import { hasDrills, type Lab, type LabStep } from '../lab/lab.ts';
import { expectSolvable } from '../testdata/solvable.ts';
import { allLabs } from './every-lab.ts';

const LABS = allLabs().filter(({ path }) => path === 'ship');
const SEEDS = [1, 2, 3];
const SLOW = { tags: ['slow'], timeout: 900_000 };

const alternativesOf = (step: LabStep) =>
  (step.alternatives ?? []).map((each) => ({ ...withAlternative(step, each), title: each.title }));

test('each drill has two right and two wrong solutions in the chapter that introduces it', () => {
  const steps = LABS.flatMap((lab) => lab.steps);
  const titles = steps.flatMap(({ checks }) => checks.flatMap((c) => (c.drill ? c.sentence : [])));
  const lacking = [...new Set(titles)].filter((title) => {
    const all = alternativesOf(
      steps.find(({ checks }) => checks.some((c) => c.sentence === title))!,
    );
    const wrong = all.filter(({ rejectedBy }) => rejectedBy === title);
    return wrong.length < 2 || all.filter(({ mustFail }) => !mustFail).length < 2;
  });
  expect(lacking).toEqual([]);
});

test('no drill reads a Dockerfile or Compose file', () => {
  const drills = LABS.flatMap(({ steps }) => steps.flatMap(({ checks }) => checks));
  const scripts = drills.flatMap(({ drill = [] }) =>
    drill.map((line) =>
      line.kind === 'command' ? line.command.text : 'text' in line && line.text,
    ),
  );
  expect(scripts.join('\n')).not.toMatch(/Dockerfile|(compose|stack)\.ya?ml/);
});

test('every link leads to a built-in lab', () => {
  const linked = [...JSON.stringify(LABS).matchAll(/\]\(\?lab=([^)]*)\)/g)].map(([, id]) => id!);
  expect(allLabs().map(({ id }) => id)).toEqual(expect.arrayContaining(linked));
});

/** Plays the steps before the first with drills once, and then each of its alternatives on a fork. */
async function misjudged(lab: Lab) {
  const cluster = labCluster(lab);
  const learner = new Learner(lab, cluster);
  await learner.begin();
  const drilled = lab.steps.find(hasDrills)!;
  for (const step of lab.steps.slice(0, lab.steps.indexOf(drilled))) {
    expect(await learner.playStep(step)).toEqual([]);
    learner.next();
  }
  const wrong = [];
  for (const step of alternativesOf(drilled)) {
    const fork = cluster.fork();
    const failures = await new Learner(lab, fork).takeOver(learner, fork.adopt).playStep(step);
    if (failures.length > 0) wrong.push({ title: step.title, failures });
  }
  return wrong;
}

describe.each(LABS.map((lab) => [lab.id, lab] as const))('%s', (id, lab) => {
  test.skipIf(IS_GATE && id !== 'ship-on-your-own')('can be solved', { timeout: 300_000 }, () =>
    expectSolvable(lab),
  );

  if (lab.steps.some(hasDrills))
    test.each(SEEDS)('judges every solution rightly with seed %i', SLOW, async (seed) => {
      expect(await misjudged({ ...lab, seed })).toEqual([]);
    });
});
