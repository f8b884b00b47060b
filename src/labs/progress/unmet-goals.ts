/** The goal objects that a learner may see at their point in a step. */
import { cardsOf, openCard } from './cards';
import { lessonWords } from '../commands/lesson-words';
import { objectsOf, type GoalObject } from '../lab/goal-objects';
import { allows } from './help';
import type { Lab } from '../lab/lab';
import type { LabProgress } from './progress';

/** The objects of the unmet goals that are `shown`. There are none where they would give away an answer. */
export function goalObjects(
  lab: Lab,
  progress: LabProgress,
  shown?: readonly boolean[],
): GoalObject[] {
  const step = lab.steps[progress.step];
  if (!step || !allows('drawnGoals', { lab })) return [];
  const { checks, parts, show } = step;
  const { results, answered } = progress;
  const open = checks.filter((_, i) => !results[i]?.done && shown?.[i] !== false);
  const objects = [...open, ...(open.length > 0 ? (show?.goals ?? []) : [])].flatMap(objectsOf);
  const asked = parts.findIndex(({ kind }, i) => kind === 'prediction' && !answered.includes(i));
  if (asked < 0) return objects;
  const card = cardsOf(step)[openCard(step, progress)]!;
  if (asked <= card.at(-1)!) return [];
  // The prediction is on a later card. What this card's commands name is no secret, but a count or a role may be.
  const words = card.flatMap((i) => {
    const part = parts[i]!;
    return part.kind === 'command'
      ? lessonWords(part.command.text).flatMap((word) => word.split(/[\s=]+/))
      : [];
  });
  const names = new Set(words.flatMap((word) => [word, `${word}:latest`, word.split(':')[0]]));
  return objects.filter(
    (each) => !('count' in each) && each.kind !== 'role' && names.has(each.name),
  );
}
