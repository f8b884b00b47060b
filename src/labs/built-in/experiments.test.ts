import { expect, test } from 'vitest';
import { versionNamed } from '../../api/versions/index.ts';
import { playExperiment } from '../../bin/labs/verify-experiment.ts';
import { sample } from '../../testing/sample.ts';
import { allLabs } from './every-lab.ts';
import { experimentStep } from '../lab/lab.ts';
import { parseLab, readLab } from '../format/read-lab.ts';
import { readWhatIf } from '../format/what-if.ts';
import { isThrough } from '../progress/progress.ts';

const labs = allLabs().filter(({ experiment }) => experiment);

/** What each experiment teaches, from the results of its two sides as the parameter grows. */
const LESSONS: Readonly<Record<string, (left: number[], right: number[]) => boolean>> = {
  '01-swarm-at-work': (left, right) => Math.max(...left, right[1]!) === 0 && right[2]! > 20,
  '02-wish': (left, right) => right[1]! < left[1]! / 2 && right[2]! > left[2]! * 2,
  '03-placement': (left, right) => right[0]! < left[0]! * 2 && right[1]! > left[1]! * 3,
  '04-stack-rolled-back': (left, right) =>
    right[0] === left[0] && right[1]! < left[1]! / 2 && right[2]! < right[1]!,
  '10-four': (left, right) => Math.max(...left) === 0 && right[1]! > 40 && right[2]! < 30,
  '16-three-loops': (left, right) => right[0]! < left[0]! && right[2]! > left[2]! * 2,
  '03-cache-order': (left, right) =>
    right[0] === left[0] && right[1]! < left[1]! && right[2]! < left[2]! / 2,
  '03-copy-on-write': (left, right) => left.join() === '1,1,1' && right.join() === '2,30,60',
  '06-health': (left, right) => right[0]! <= 3 && right[1]! < left[1]! && right[2]! > left[2]!,
  '03-quorum': (left, right) => left[0]! > 15 && right[1] === left[1] && right[2] === 0,
  '07-no-gap': (left, right) =>
    left[1]! > 30 && left[2]! > left[1]! + 30 && Math.max(...right) === 0,
  '08-two-copies': (left, right) => right.every((failed) => failed > 0 && failed < left[0]! / 3),
  '12-rumours': (left, right) => Math.min(...left) === 4 && right[0] === 0 && right[2] === 4,
  capacity: (left, right) => right[0]! > left[0]! / 2 && right.at(-1)! < left[0]! / 3,
};

test('every built-in experiment has a lesson', () => {
  expect(labs.map(({ id }) => id).sort()).toEqual(Object.keys(LESSONS).sort());
});

test.each(labs)('the experiment of $id has a caption, a label and a reason', ({ experiment }) => {
  const { words } = readWhatIf(experiment!.text.split('\n'))!;
  expect(Object.keys(words)).toEqual(['caption', 'slider', 'why']);
});

test.each(sample(labs, 20))('the experiment of $id teaches its lesson', async (lab) => {
  const results = await playExperiment(lab, versionNamed(lab.engine)!);
  const holds = LESSONS[lab.id]!(
    results.map(({ left }) => left),
    results.map(({ right }) => right),
  );
  expect(holds, JSON.stringify(results)).toBe(true);
});

const SCRIPT = '\n\nA | B\nparameter n 1 from 1 to 2\nchange node1$ test {n} = 1\nwait 1s';
const textOf = (block: string) => `---\nformat: 2\n---\n## One\n~~~experiment\n${block}\n~~~\n`;

test('an experiment is offered in its step, unless that is the last one and has other work', () => {
  const text = textOf(`ask: Why?${SCRIPT}`);
  expect(experimentStep(parseLab('x', `${text}## Two\nText.`))?.title).toBe('One');
  expect(experimentStep(parseLab('x', text))?.title).toBe('One');
  expect(experimentStep(parseLab('x', `${text}~~~run node1\nls\n~~~`))).toBeUndefined();
});

test('a lab is completed without its experiment, and not by it', () => {
  const work = '## Work\n~~~check\nservice web exists\n~~~\n'.repeat(3);
  const lab = parseLab('x', textOf(`ask: Why?${SCRIPT}`).replace('## One', `${work}## One`));
  expect([[2], [0, 3]].map((done) => isThrough(lab, done))).toEqual([true, false]);
});

test('verification tries the ends of the slider', async () => {
  const lab = parseLab('x', textOf(`ask: Why?${SCRIPT}`).replaceAll('\n', '\r\n'));
  await expect(playExperiment(lab, versionNamed('28')!)).rejects.toThrow(
    'line 5: the experiment fails with n at 2',
  );
});

test.each([
  [SCRIPT, 5, 'start with a question'],
  [`ask: Why?\nnodes: 8${SCRIPT}`, 7, 'from 1 to 7'],
  [`ask: Why?\nmanagers: 2${SCRIPT}`, 5, 'more managers'],
  [`ask: Why?\nnode: 2${SCRIPT}`, 7, 'did you mean "nodes"'],
  [`ask: Why?\nview: Raft${SCRIPT}`, 7, 'unknown view'],
  [`ask: Why?${SCRIPT}\ndocker ps`, 12, 'not understood'],
  [`ask: Why?${SCRIPT}\nask: How?`, 5, 'only in the settings'],
  ['ask: Why?\n\nA | B\nwait 1s', 5, 'number to drag'],
  [`ask: Why?${SCRIPT}\n~~~\n~~~experiment\nask: Why?${SCRIPT}`, 13, 'only one'],
])('%j is refused', (block, line, message) => {
  expect(readLab('x', textOf(block)).problems).toMatchObject([
    { line, text: expect.stringContaining(message) as string },
  ]);
});
