/**
 * Step numbers across editions of the built-in labs. Stored progress names the edition that it counts steps in.
 * Progress without an edition is from the first, and each lab's `renumbered` setting maps it to the current one.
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
