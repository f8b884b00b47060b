/** Changes to an assignment that students already have: a correction, which keeps their work, and a new term. */
import { english } from '../../i18n/index.ts';
import { Fingerprint, word, type Wording } from '../../lib/base/index.ts';
import { LAB_FILE } from '../format/problems.ts';
import { openQuestionIn, type Lab, type LabStep } from '../lab/lab.ts';
import {
  isSameTerm,
  partsOf,
  readAssignment,
  writeAssignment,
  type Assignment,
} from './assignment.ts';
import { scenarioOf } from './run-checks.ts';

type Conflict = { readonly kind: 'labs' | 'cluster' | 'steps' | 'step'; readonly title: string };

const CONFLICTS: Wording<Conflict> = {
  labs: ({ title }) =>
    english`A correction must keep the labs, graded steps and variations of “${title}”.`,
  cluster: ({ title }) =>
    english`A correction must keep the nodes, seed and Docker version of “${title}”.`,
  steps: ({ title }) => english`A correction can’t add, remove or reorder the steps of “${title}”.`,
  step: ({ title }) =>
    english`A correction can’t add, remove or move a check, question or choice in “${title}”, because work is recorded by position.`,
};

const toText = (value: unknown) =>
  // Rewording moves the lines below it, which changes nothing.
  JSON.stringify(value, (key, each: unknown) =>
    key === 'line' && typeof each === 'number' ? 0 : each,
  );
const differ = (a: unknown, b: unknown) => toText(a) !== toText(b);

const questionsOf = ({ parts }: LabStep) =>
  parts.flatMap((part, index) => ('question' in part ? { index, ...part.question } : []));

const shapeOf = (step: LabStep) => [
  step.checks.length,
  openQuestionIn(step) !== undefined,
  questionsOf(step).map(({ index, choices }) => [index, choices.length]),
];

/** The parts of a lab that can change a grade. */
const rulesOf = ({ setup, steps }: Lab) => [
  setup,
  steps.map((step) => [
    step.setup,
    step.checks.map(({ script, sentence }) => script ?? sentence),
    questionsOf(step).map(({ choices, answers, asks, puzzle }) => [
      choices.map(({ isRight }) => isRight),
      answers,
      asks ?? puzzle,
    ]),
  ]),
];

/** An exam's variations have checks of their own, so all of its text counts. */
const rulesIn = (assignment: Assignment): unknown[] =>
  assignment.exam
    ? assignment.labs.map(({ files }) => files)
    : partsOf(assignment, '').map(({ lab }) => rulesOf(lab));

/** A hash that changes with a correction if submissions must be graded again. */
export const rulesDigest = (assignment: Assignment): string =>
  new Fingerprint().text(toText(rulesIn(assignment))).digest();

function conflictBetween(old: Lab, lab: Lab): Conflict | undefined {
  const { title, steps } = old;
  if (differ(scenarioOf(old), scenarioOf(lab)) || old.run !== lab.run)
    return { kind: 'cluster', title };
  const isMoved = ({ id }: LabStep, i: number) =>
    steps[i]?.id !== id && steps.some((step) => step.id === id);
  if (steps.length !== lab.steps.length || lab.steps.some(isMoved)) return { kind: 'steps', title };
  const changed = steps.find((step, i) => differ(shapeOf(step), shapeOf(lab.steps[i]!)));
  return changed && { kind: 'step', title: changed.title };
}

/**
 * Returns `next` with the texts that are needed to grade work on `old`. Throws an error for the teacher if that
 * work wouldn't fit.
 */
export function succeeding(old: Assignment, next: Assignment): Assignment {
  const outline = ({ exam, labs }: Assignment) => [
    exam,
    labs.map(({ counted, varies }) => [counted, varies]),
  ];
  if (differ(outline(old), outline(next)))
    throw new Error(word(CONFLICTS, { kind: 'labs', title: old.title }));
  const before = partsOf(old, '');
  const oldRules = rulesIn(old);
  const newRules = rulesIn(next);
  const labs = partsOf(next, '').map(({ lab }, i) => {
    const conflict = conflictBetween(before[i]!.lab, lab);
    if (conflict) throw new Error(word(CONFLICTS, conflict));
    const was = old.labs[i]!;
    const is = next.labs[i]!;
    const replaced = differ(oldRules[i], newRules[i]) ? [was.files] : [];
    const texts = [...replaced, ...(is.earlier ?? []), ...(was.earlier ?? [])];
    const earlier = [...new Map(texts.map((files) => [toText(files), files])).values()];
    return earlier.length > 0 ? { ...is, earlier } : is;
  });
  return readAssignment(writeAssignment({ ...next, labs }));
}

/** Replaces the text of one file of a lab. Throws an error for the teacher. */
export function corrected(
  assignment: Assignment,
  part: number,
  text: string,
  path = LAB_FILE,
): Assignment {
  const lab = assignment.labs[part]!;
  const labs = assignment.labs.with(part, {
    ...lab,
    files: [...new Map(lab.files).set(path, text)],
  });
  return succeeding(assignment, { ...assignment, labs, revision: (assignment.revision ?? 0) + 1 });
}

/** The same labs under another ID. Every run contains its assignment's ID, so earlier work doesn't count. */
export function forNewTerm({ revision: _, ...assignment }: Assignment, term: string): Assignment {
  if (isSameTerm(term, assignment.term ?? ''))
    throw new Error(english`The assignment already belongs to this term.`);
  const id = new Fingerprint().text(assignment.id).text(term).digest();
  return { ...assignment, id, term, labs: assignment.labs.map(({ earlier: __, ...lab }) => lab) };
}
