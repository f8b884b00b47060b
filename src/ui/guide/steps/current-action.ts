/** The part of a step that the learner acts on next. */
import {
  cardsOf,
  isOver,
  lastShownCard,
  openCard,
  revealedParts,
  unansweredIn,
  type LabPart,
  type LabProgress,
  type LabStep,
} from '../../../labs/index.ts';

/** The part's index, or undefined if the footer has the next action. */
export function currentAction(step: LabStep, progress: LabProgress): number | undefined {
  if (progress.cards && isOver(step, progress)) return undefined;
  const cards = cardsOf(step).slice(openCard(step, progress), lastShownCard(step, progress) + 1);
  const shown = cards.flat().filter((i) => i < revealedParts(step, progress));
  const first = (kind: LabPart['kind']) => shown.find((i) => step.parts[i]!.kind === kind);
  const isSolved = step.checks.length > 0 && progress.results.every(({ done }) => done);
  const task = isSolved ? undefined : first('task');
  const asked = unansweredIn(step, cards.at(-1)!, progress);
  // A prediction comes before the work, and a question is about the work's result.
  if (asked !== undefined) return step.parts[asked]!.kind === 'question' ? (task ?? asked) : asked;
  const command = progress.cards ? progress.cards.heldAt : first('command');
  return task ?? command ?? (isSolved ? undefined : first('file'));
}
