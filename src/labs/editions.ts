/**
 * Step numbers across editions (rewrites) of the built-in labs. Saved progress records which edition its step
 * numbers refer to. Progress without an edition is from the first one, and each lab's `renumbered` setting maps
 * those steps to the current ones.
 */
export const EDITION = 2;

/** The step that replaced a first-edition step, both counted from 0. A finished lab is at step `stepCount`. */
export function renumberStep(
  step: number,
  renumbered: readonly number[] | undefined,
  stepCount: number,
): number {
  return renumbered ? (renumbered[step] ?? stepCount + 1) - 1 : step;
}
