/** A simulated learner at one step of a lab, who types lines of a test's choice. */
import { labCluster } from '../../testing/lab-cluster.ts';
import { rehearse } from '../effects/rehearse.ts';
import { storedRehearsal } from '../effects/stored.ts';
import { parseLab } from '../format/read-lab.ts';
import { settingOf } from '../guide/words.ts';
import type { Lab, SolutionLine } from '../lab/lab.ts';
import { CarelessLearner } from '../slips/careless-learner.ts';
import { typed } from '../slips/slips.ts';

export const rehearsalOf = async (lab: Lab) =>
  (await storedRehearsal(lab)) ?? rehearse(lab, labCluster(lab));

/** The learner at the start of each step so far, which tests fork. */
const starts = new Map<Lab, CarelessLearner[]>();

/** `step` counts from 1. */
export async function learnerAt(lab: Lab, step: number): Promise<CarelessLearner> {
  const known = starts.get(lab) ?? [];
  starts.clear();
  starts.set(lab, known);
  while (known.length < step) {
    const learner =
      known.at(-1)?.fork() ?? new CarelessLearner(lab, labCluster(lab), await rehearsalOf(lab));
    if (known.length === 0) await learner.begin();
    else {
      await learner.follow(learner.step.solution);
      await learner.finish();
      learner.next();
    }
    await learner.open();
    known.push(learner);
  }
  return known[step - 1]!.fork();
}

/** Lines are typed on node1 unless they start with `nodeN$`. `wait N` pauses, and `click LINE` injects a fault. */
export const moves = (lines: readonly string[]): SolutionLine[] =>
  lines.map((line) => {
    const [first = '', ...rest] = line.split(' ');
    if (first === 'wait') return { kind: 'pause', seconds: Number(rest[0]) };
    if (first === 'click') return { kind: 'chaos', line: rest.join(' ') };
    return first.endsWith('$') ? typed(first.slice(0, -1), rest.join(' ')) : typed('node1', line);
  });

export const block = (kind: string, text: string) => `~~~${kind}\n${text}\n~~~\n`;
export const labOf = (setup: string, ...steps: string[]) =>
  parseLab(
    'x',
    `---\nformat: 2\nengine: 29\nnodes: 1\n---\n${block('setup', setup)}${steps.map((text, i) => `## Step ${i}\n${text}So.\n`).join('')}`,
  );

export const told = ({ differences }: CarelessLearner) =>
  differences.map(settingOf).map(({ name, own, lab }) => `${name}: ${own} / ${lab}`);

export async function after(lab: Lab, step: number, ...lines: string[]) {
  const learner = await learnerAt(lab, step);
  await learner.follow(moves([...lines, 'wait 3']));
  return learner;
}

export const verdicts = (learner: CarelessLearner) =>
  learner.step.parts.flatMap(({ kind }, i) => (kind === 'prediction' ? learner.prediction(i) : []));

export async function inNextStep(learner: CarelessLearner, ...lines: string[]) {
  learner.next();
  await learner.open();
  await learner.follow(moves([...lines, 'wait 3']));
  return learner;
}
