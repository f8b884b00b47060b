/**
 * Step numbers across editions (rewrites) of the built-in labs. Saved progress records which edition its step
 * numbers refer to. Progress without an edition is from the first one, and each lab's `renumbered` setting maps
 * those steps to the second edition's.
 *
 * Later edits need no new edition: progress names its steps by ID, and `released-steps.ts` knows the IDs of the
 * second edition's numbers.
 */
export const EDITION = 2;

/**
 * Converts a step's index in a lab's first edition to its index in the second. Indexes start at 0, and a finished
 * lab is at index `stepCount`.
 */
export function renumberStep(
  step: number,
  renumbered: readonly number[] | undefined,
  stepCount: number,
): number {
  return renumbered ? (renumbered[step] ?? stepCount + 1) - 1 : step;
}
