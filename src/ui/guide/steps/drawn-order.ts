/** The order in which a card's parts and goals are drawn. Parts keep their indexes, which progress refers to. */
import { commandsAfter, type Card, type LabStep } from '../../../labs/index.ts';

/**
 * A prediction about a task comes before that task, so that it is seen first. A challenge has `isTaskFirst`,
 * because its prediction means nothing without the task.
 */
export function drawnOrder(step: LabStep, card: Card, { isTaskFirst = false } = {}): Card {
  if (isTaskFirst) return card;
  const kindOf = (i: number) => step.parts[i]!.kind;
  const placeOf = (i: number) => {
    const task = card.findLast((each) => each < i && kindOf(each) === 'task');
    const isAboutTask = kindOf(i) === 'prediction' && commandsAfter(step, i).length === 0;
    return isAboutTask && task !== undefined ? task - 0.5 : i;
  };
  return card.toSorted((a, b) => placeOf(a) - placeOf(b));
}

/**
 * The part that the goals follow. Prose that ends a step after its task belongs to that task. Below the goals,
 * it would read as their result.
 */
export function goalsPlace({ parts }: LabStep, owner: number, shown: number): number {
  const endsInProse = parts.slice(owner + 1).every(({ kind }) => kind === 'prose');
  return parts[owner]?.kind === 'task' && endsInProse ? Math.min(parts.length, shown) - 1 : owner;
}
