/**
 * The steps of released labs, as links and saved progress name them (CONTRIBUTING.md#edit-a-released-lab).
 * - `released-steps.json` has the labs' outlines in the last release that saved only numbers. Never edit it.
 * - `later-steps.json` continues each lab's numbers with those that later releases added. Only append to it.
 * - `replaced-steps.json` maps the ID of each removed step to the step that took its place.
 */
import { openingStep } from '../lab/document.ts';
import type { Lab } from '../lab/lab.ts';
import outlines from './released-steps.json' with { type: 'json' };
import later from './later-steps.json' with { type: 'json' };
import replaced from './replaced-steps.json' with { type: 'json' };
import { stepIdOf, type LabOutline } from '../lab/step-id.ts';

export const RELEASED_STEPS = new Map(
  Object.entries(outlines as unknown as Record<string, LabOutline>),
);

const LATER_STEPS = new Map<string, readonly string[]>(Object.entries(later));
export const REPLACED_STEPS = new Map(Object.entries<Record<string, string>>(replaced));

/** The IDs that a lab's step numbers stand for. */
export const numberedSteps = (labId: string): string[] => [
  ...(RELEASED_STEPS.get(labId) ?? []).map(([id]) => id),
  ...(LATER_STEPS.get(labId) ?? []),
];

/** The index among `ids` of a step, or else of the step that replaced it, or -1. */
export function currentStep(labId: string, ids: readonly string[], stepId: string): number {
  const successor = ids.includes(stepId) ? stepId : REPLACED_STEPS.get(labId)?.[stepId];
  return successor === undefined ? -1 : ids.indexOf(successor);
}

/** Where a learner left a built-in lab that had `steps` steps at the time. */
interface StoredPlace {
  readonly step: number;
  readonly steps?: number;
  readonly stepId?: string | undefined;
}

/** The index of a stored place among a lab's current step IDs. A finished lab is past its last step. */
export function storedStep(labId: string, ids: readonly string[], place: StoredPlace): number {
  const { step, steps, stepId = numberedSteps(labId)[step] } = place;
  if (steps && step >= steps) return ids.length;
  const current = stepId === undefined ? -1 : currentStep(labId, ids, stepId);
  return current < 0 ? step : current;
}

/** The index of the step that a link names by title, ID or number. There may be no step at that index. */
export function linkedStep(lab: Lab, name: string): number {
  const from = openingStep(lab);
  if (from === 0) return stepNamed(lab, name);
  // A link to a page of a course counts from that page, whose introduction isn't a step when it stands alone.
  const first = lab.steps[from]!;
  const next = lab.steps[from + 1];
  const isIntro =
    first.title === first.page!.title && first.parts.every(({ kind }) => kind === 'prose');
  const start = from + Number(isIntro && next !== undefined && !next.page);
  const own = stepNamed({ ...lab, steps: lab.steps.slice(start) }, name);
  return own < 0 ? stepNamed(lab, name) : start + own;
}

function stepNamed({ id, steps }: Lab, name: string): number {
  const plain = (text: string) => text.trim().toLowerCase();
  const titled = steps.findIndex(({ title }) => plain(title) === plain(name));
  if (titled >= 0) return titled;
  const ids = steps.map((step) => step.id);
  return /^\d+$/.test(name)
    ? storedStep(id, ids, { step: Number(name) - 1 })
    : currentStep(id, ids, stepIdOf(name));
}

/** The step at which to offer resuming a lab, or 0 if the lab wasn't started or was finished. */
export function stepToResume({ id, steps }: Lab, place: StoredPlace | undefined): number {
  const ids = steps.map((step) => step.id);
  const step = place?.step ? storedStep(id, ids, place) : 0;
  return Number.isInteger(step) && steps[step] ? step : 0;
}
