import { expect, test } from 'vitest';
import { corrected } from '../../../labs/class/index.ts';
import { builtInVersion, digestIn } from '../../../labs/released/index.ts';
import {
  makeAssignment,
  pickBuiltIn,
  picked,
  withCurrentLabs,
  type PickedLab,
} from './make-assignment.ts';

/** This lab has gained steps since the first release. */
const ID = '91-raft-review';
const first = async () => picked(ID, await builtInVersion(ID, digestIn(undefined, ID)));

function assign(pick: PickedLab) {
  const choices = {
    title: 'A',
    allowsHints: true,
    allowsSolutions: false,
    varies: false,
    isExam: false,
  };
  return makeAssignment([pick], choices, () => undefined);
}

test(
  'an earlier built-in lab is replaced, and its new steps count',
  { tags: ['slow'] },
  async () => {
    const old = await assign(await first());
    const current = await assign(await pickBuiltIn(ID));
    expect(current.labs[0]!.counted.length).toBeGreaterThan(old.labs[0]!.counted.length);
    expect(await withCurrentLabs(old)).toEqual({ ...old, labs: current.labs });
  },
);

test('a selection of steps is kept', async () => {
  const old = await first();
  const last = old.counted.at(-1)!;
  const [lab] = (await withCurrentLabs(await assign({ ...old, counted: [last] }))).labs;
  const { steps } = (await pickBuiltIn(ID)).lab;
  expect(lab!.counted.map((i) => steps[i]!.id)).toEqual([old.lab.steps[last]!.id]);
});

test('a corrected lab stays as it is', async () => {
  const old = await first();
  const edited = corrected(
    await assign(old),
    0,
    `${new Map(old.files).get('lab.md')}\nGood luck.\n`,
  );
  expect(await withCurrentLabs(edited)).toEqual(edited);
});
