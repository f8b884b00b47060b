/**
 * The settings under which a student takes one lab of an assignment, such as whether hints are allowed. They
 * are stored as an extra file of the lab, so they are saved and restored with the student's run.
 */
import type { Check, Lab, LabAct } from '../lab/lab.ts';

export const TERMS_FILE = '.drydock-assignment.json';

export interface Terms {
  /** The assignment's ID. */
  readonly id: string;
  /** The lab's index in the assignment. */
  readonly part: number;
  /** Identifies the student's variant of the lab; '' if all students get the same lab. */
  readonly variant: string;
  readonly allowsHints: boolean;
  readonly allowsSolutions: boolean;
  readonly allowsWhy?: boolean | undefined;
}

type Files = readonly (readonly [path: string, text: string])[];

/**
 * Caches the assignment settings parsed from a lab's files, because the lab guide asks for them on every
 * state change.
 */
const known = new WeakMap<Files, Terms | undefined>();

export function termsIn(files: Files | undefined): Terms | undefined {
  if (!files) return undefined;
  if (!known.has(files)) known.set(files, readTerms(files));
  return known.get(files);
}

function readTerms(files: Files): Terms | undefined {
  try {
    const [, text = ''] = files.find(([path]) => path === TERMS_FILE) ?? [];
    const { id, part, variant, allowsHints, allowsSolutions, allowsWhy } = JSON.parse(
      text,
    ) as Terms;
    const isValid = typeof id === 'string' && typeof variant === 'string' && Number.isInteger(part);
    return isValid ? { id, part, variant, allowsHints, allowsSolutions, allowsWhy } : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The first input of a student's run. It ties the run to one lab of one assignment, and to the student's variant.
 */
export const stampOf = ({ id, part, variant }: Terms): LabAct => ({
  kind: 'file',
  file: { node: 'node1', path: '/etc/drydock-assignment', text: `${id} ${part} ${variant}\n` },
});

function withoutHints(check: Check): Check {
  const drill = check.drill?.map((line) =>
    line.kind === 'check' ? { ...line, hint: undefined } : line,
  );
  return drill ? { ...check, drill } : check;
}

/** Returns the lab without its hints or solutions, if the assignment doesn't allow them. */
export function withTerms(lab: Lab, terms: Terms | undefined): Lab {
  if (!terms) return lab;
  const steps = lab.steps.map((step) => ({
    ...step,
    hints: terms.allowsHints ? step.hints : [],
    checks: terms.allowsHints ? step.checks : step.checks.map(withoutHints),
    solution: terms.allowsSolutions ? step.solution : [],
  }));
  return { ...lab, steps, setup: [stampOf(terms), ...lab.setup] };
}
