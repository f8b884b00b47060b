/** Tests of the practice tasks. Each variation is set up once, and every route plays on a copy of it. */
import { expect, test } from 'vitest';
import { versionNamed } from '../../api/versions/index.ts';
import { inlineMachines } from '../../bin/labs/inline-machines.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US, singleQuote } from '../../lib/base/index.ts';
import { brokenRules } from '../../testing/lab-rules.ts';
import { ownVariation } from '../../testing/own-labs.ts';
import { IS_GATE, sampleOffset } from '../../testing/sample.ts';
import { allLabs } from './every-lab.ts';
import { isPractice, textOf, type LabStep } from '../lab/lab.ts';
import { CarelessLearner } from '../slips/careless-learner.ts';
import { typed, type Move } from '../slips/slips.ts';

const LABS = allLabs();
const VARIATIONS = LABS.filter(isPractice).flatMap(({ id, variation }) =>
  Array.from({ length: variation!.count }, (_, i) => ownVariation(id, i + 1)),
);
/** Together, long enough for an election, and for a failed node's tasks to move. */
const PAUSES_US = [2, 13, 45].map((seconds) => seconds * SECOND_US);

test('every variation follows the rules, and is a different task', () => {
  for (const lab of VARIATIONS) {
    expect(brokenRules(lab, LABS), lab.id).toEqual([]);
    expect(JSON.stringify(lab), lab.id).not.toMatch(/(?<![$%{])\{[a-z]+\}/);
  }
  const starts = VARIATIONS.map(({ setup, steps }) => JSON.stringify([setup, steps[0]!.parts]));
  expect(new Set(starts).size).toBe(VARIATIONS.length);
});

/** Prints the goal, its script and the solution on every node. */
function echoes({ checks, solution }: LabStep, nodes: readonly string[]): Move[] {
  const texts = [checks[0]!.sentence, checks[0]!.script!.text, ...solution.map(textOf)];
  const line = `echo ${singleQuote(texts.join(' ').replaceAll('\n', ' '))}`;
  return nodes.map((node) => typed(node, line));
}

async function passes(start: CarelessLearner, moves: readonly Move[]): Promise<boolean> {
  const learner = start.fork();
  await learner.follow(moves);
  for (const pause of PAUSES_US) {
    await learner.wait(pause);
    await learner.look(true);
    if (learner.unmet.length === 0) return true;
  }
  return false;
}

/** The gate plays one variation of each task, and not the same one of all. */
const PLAYED = LABS.filter(isPractice).flatMap(({ id }, i) => {
  const own = VARIATIONS.filter((lab) => lab.id === id);
  return IS_GATE ? own.at((i + sampleOffset()) % own.length)! : own;
});

test.each(PLAYED.map((lab) => [lab.id, lab.variation!.number, lab] as const))(
  '%s, variation %d: only right routes pass',
  async (_id, _number, lab) => {
    const { seed, nodes, engine, steps } = lab;
    const { solution, alternatives = [] } = steps[0]!;
    const engineVersion = versionNamed(engine)!;
    const cluster = new InlineCluster({ seed, nodes, hub: 'real', engineVersion });
    const start = new CarelessLearner(lab, inlineMachines(cluster), []);
    expect(await start.begin()).toEqual([]);
    await start.open();
    await start.look(true);
    expect(start.unmet).not.toEqual([]);
    const routes = [
      { title: 'the solution', mustFail: false, solution },
      ...alternatives,
      { title: 'waiting', mustFail: true, solution: [] },
      { title: 'echo', mustFail: true, solution: echoes(steps[0]!, cluster.nodes) },
    ];
    for (const { title, mustFail, solution: moves } of IS_GATE ? routes.slice(0, 1) : routes)
      expect.soft(await passes(start, moves), title).toBe(!mustFail);
  },
);
