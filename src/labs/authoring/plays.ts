/**
 * The test runs ("plays") that verify a lab: its solution in every variation, and its `accept`
 * and `reject` blocks.
 * Untranslated: its messages are for lab authors.
 */
import type { Lab, LabAlternative, LabStep } from '../lab/lab.ts';

export interface LabPlay {
  /**
   * The name of this test run, such as "variation 2, rejects: Restart the container". Empty for the solution of a
   * lab without variations.
   */
  readonly name: string;
  /** The lab to pass to `verifyLab`, on new nodes. */
  readonly lab: Lab;
}

/**
 * Lists the test runs for a lab. `read` returns a variation of the lab by its number. Each `accept` and `reject`
 * block runs once for each choice on the first line of the `vary` block.
 */
export function playsOf(read: (variation: number) => Lab): LabPlay[] {
  const { count = 1, cases = 1 } = read(1).variation ?? {};
  return Array.from({ length: count }, (_, i) => read(i + 1)).flatMap((lab, i) =>
    [{ name: '', lab }, ...(i < cases ? alternativesOf(lab) : [])].map((play) => ({
      ...play,
      name: [count > 1 && `variation ${i + 1}`, play.name].filter(Boolean).join(', '),
    })),
  );
}

/**
 * Creates a test run for each `accept` and `reject` block. The block replaces the solution of its step, and the
 * lab ends after that step.
 */
function alternativesOf(lab: Lab): LabPlay[] {
  return lab.steps.flatMap((step, i) =>
    (step.alternatives ?? []).map((alternative) => ({
      name: `${alternative.mustFail ? 'rejects' : 'accepts'}: ${alternative.title}`,
      lab: { ...lab, steps: [...lab.steps.slice(0, i), withAlternative(step, alternative)] },
    })),
  );
}

/** A `reject` block whose title starts with a drill's title and a colon must fail that drill. */
export function withAlternative(step: LabStep, { title, mustFail, solution }: LabAlternative) {
  const named = step.checks.find(
    ({ drill, sentence }) => drill && title.startsWith(`${sentence}:`),
  );
  return { ...step, solution, mustFail, ...(named && mustFail && { rejectedBy: named.sentence }) };
}
