/** The watch over a step's `assume` checks, which state what its objects can't show. */
import { isOver } from '../progress/cards.ts';
import type { Check } from '../lab/lab.ts';
import { scriptKey } from '../checks/script.ts';
import type { GuideState, Seen } from './observation.ts';

/** The checks that must hold now. One that the step itself may break has to hold only at the start. */
export function watched({ held, broken }: GuideState, seen: Seen): Check[] {
  const { step, played, progress, isTouched } = seen;
  if (isTouched && isOver(step, progress)) return [];
  const isExercise = step.parts.some(({ kind }) => kind === 'task');
  const onlyLooks = played
    ? !played.lines.some(({ isChange }) => isChange)
    : step.solution.length === 0;
  const isCalm = !isExercise && !played?.lines.some((line) => line.isDisruptive ?? line.writes);
  return (step.assumes ?? []).filter(
    (check, i) =>
      onlyLooks ||
      (isCalm && played?.kept.includes(i)) ||
      broken.includes(check) ||
      (!isTouched && !held.includes(check)),
  );
}

export function withAssumptions(state: GuideState, seen: Seen): GuideState {
  const { view } = seen;
  const all = watched(state, seen);
  const judged = all.filter(({ script }) =>
    script ? view.scripts?.[scriptKey(script)] !== undefined : Object.keys(view.screens).length > 0,
  );
  const broken = all.filter((check) =>
    judged.includes(check) ? !check.evaluate(view).done : state.broken.includes(check),
  );
  const held = [...new Set([...state.held, ...judged.filter((check) => !broken.includes(check))])];
  return { ...state, held, broken };
}
