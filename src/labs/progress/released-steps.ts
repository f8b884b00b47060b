/**
 * Step numbers from before steps had IDs. `released-steps.json` has the outlines of the built-in labs in the last
 * release that saved only numbers. Never edit it.
 */
import type { Lab } from '../lab/lab';
import outlines from './released-steps.json' with { type: 'json' };
import { stepIdOf, type LabOutline } from '../lab/step-id';

export const RELEASED_STEPS = new Map(
  Object.entries(outlines as unknown as Record<string, LabOutline>),
);

/** Where a learner left a built-in lab that had `steps` steps at the time. */
interface StoredPlace {
  readonly step: number;
  readonly steps?: number;
  readonly stepId?: string | undefined;
}

/** The index of a stored place among a lab's current step IDs. A finished lab is past its last step. */
export function storedStep(labId: string, ids: readonly string[], place: StoredPlace): number {
  const { step, steps, stepId = RELEASED_STEPS.get(labId)?.[step]?.[0] } = place;
  if (steps && step >= steps) return ids.length;
  return stepId !== undefined && ids.includes(stepId) ? ids.indexOf(stepId) : step;
}

/** The index of the step that a link names by title, ID or number. There may be no step at that index. */
export function linkedStep({ id, steps }: Lab, name: string): number {
  const plain = (text: string) => text.trim().toLowerCase();
  const titled = steps.findIndex(({ title }) => plain(title) === plain(name));
  if (titled >= 0) return titled;
  const ids = steps.map((step) => step.id);
  return /^\d+$/.test(name)
    ? storedStep(id, ids, { step: Number(name) - 1 })
    : ids.indexOf(stepIdOf(name));
}

/** The step at which to offer resuming a lab, or 0 if the lab wasn't started or was finished. */
export function stepToResume({ id, steps }: Lab, place: StoredPlace | undefined): number {
  const ids = steps.map((step) => step.id);
  const step = place?.step ? storedStep(id, ids, place) : 0;
  return Number.isInteger(step) && steps[step] ? step : 0;
}
