/** Tests that the action which the adviser offers after a slip leads to the step's goals. */
import { expect, test } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { sample } from '../../testing/sample.ts';
import { allLabs } from '../built-in/every-lab.ts';
import { textOf, type Lab } from '../lab/lab.ts';
import type { CarelessLearner } from '../slips/careless-learner.ts';
import { slipsIn, typed, type Slip } from '../slips/slips.ts';
import { learnerAt } from '../testdata/learner.ts';
import { isUrgent } from './advise.ts';

/** Plays a slip, the offered action and the rest of the step. Undefined if there was no offer. */
async function followAdvice(learner: CarelessLearner, { line, moves }: Slip) {
  const { solution } = learner.step;
  const at = solution.indexOf(line);
  await learner.follow([...moves.slice(0, at + 1), { kind: 'pause', seconds: 2 }]);
  // A repair takes the place of other advice, and `--slips` tests it.
  const advice = learner.trouble ? undefined : await learner.advice();
  // Freeing a blocked terminal only lets the learner try again.
  if (!advice || isUrgent(advice)) return undefined;
  const tip = advice.kind === 'tip' ? advice.remark.command : undefined;
  const offer = tip
    ? [typed(tip.node, tip.text)]
    : (await learner.fix(advice))?.commands.map(({ node, command }) => typed(node, command));
  if (!offer) return undefined;
  await learner.follow([...offer, { kind: 'pause', seconds: 2 }, ...solution.slice(at + 1)]);
  return { offer: offer.map(textOf).join(' && '), isSolved: await learner.finish() };
}

const printsDockerCommand = ({ steps }: Lab) =>
  steps
    .flatMap(({ parts }) => parts)
    .some((part) => part.kind === 'command' && part.command.text.startsWith('docker '));

test.each(sample(allLabs().slice(0, 10), 10))(
  'every action that is offered in $id leads to the goal',
  async (lab) => {
    const results = [];
    for (const [i, step] of lab.steps.entries()) {
      const start = await learnerAt(lab, i + 1);
      start.patienceUs = 30 * SECOND_US;
      for (const slip of slipsIn(step, start.rehearsal[i]!.lines, start.cluster.nodes)) {
        const result = await followAdvice(start.fork(), slip);
        if (result)
          results.push({ ...result, slip: `${i + 1}, ${slip.kind}: ${textOf(slip.line)}` });
      }
    }
    // The adviser doesn't give away a task's command, so it offers nothing in a lab that has only tasks.
    expect(results.length > 0).toBe(printsDockerCommand(lab));
    expect(results.filter(({ isSolved }) => !isSolved)).toEqual([]);
  },
  600_000,
);
