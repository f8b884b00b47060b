/** The goal objects that a learner may see at their point in a step. */
import { cardsOf, openCard } from './cards.ts';
import { lessonWords } from '../commands/lesson-words.ts';
import { objectsOf, type GoalObject } from '../lab/goal-objects.ts';
import { allows } from './help.ts';
import type { Lab, LabStep } from '../lab/lab.ts';
import type { LabProgress } from './progress.ts';

// untranslated: they are searched for in a lab's original text
const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten'.split(' ');

/** Whether a step's text, commands or goals state a number. Its hints and answers don't count. */
function states({ title, parts, checks }: LabStep, number: number): boolean {
  const texts = parts.map((part) => {
    if (part.kind === 'command') return part.command.text;
    if (part.kind === 'file') return part.file.text;
    return 'question' in part ? part.question.ask : 'markdown' in part ? part.markdown : '';
  });
  const words = [title, ...texts, ...checks.map(({ goal, sentence }) => goal ?? sentence)]
    .join(' ')
    .toLowerCase()
    .match(/\w+(\.\d+)*/g);
  return words?.some((word) => word === String(number) || word === NUMBER_WORDS[number]) ?? false;
}

/** Leaves out a number that the step doesn't state, because the learner must find it. */
function withoutAnswer(goal: GoalObject, step: LabStep): GoalObject[] {
  if (goal.kind === 'port' || goal.kind === 'mesh-port')
    return states(step, Number(goal.name)) ? [goal] : [];
  if (!('count' in goal) || goal.count <= 1 || states(step, goal.count)) return [goal];
  return goal.kind === 'tasks' ? [{ kind: 'service', name: goal.name }] : [];
}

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
  const objects = [...open, ...(open.length > 0 ? (show?.goals ?? []) : [])]
    .flatMap(objectsOf)
    .flatMap((goal) => withoutAnswer(goal, step));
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
