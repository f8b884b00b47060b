/**
 * The cards whose text describes something that the learner's commands didn't do. The guide introduces that text
 * as what the lab's command does, and puts the difference before it.
 */
import {
  entriesIn,
  idsIn,
  isByPort,
  isKind,
  objectOf,
  type ObjectId,
} from '../effects/object-id.ts';
import { agreesWith, listed } from '../effects/state.ts';
import { cardsOf, lastShownCard } from '../progress/cards.ts';
import { keyOf } from './difference.ts';
import type { Line } from './expected.ts';
import type { Departure, GuideState, Result, Results, Seen } from './observation.ts';
import { isChanging } from './rules.ts';

/** The objects that the lab's run keeps, if the learner's own way to a removal took them too. */
function alsoRemoved(seen: Seen, { effect }: Line, result: Result | undefined): ObjectId[] {
  const removes = entriesIn(effect.changes).some(([, facts]) => facts === null);
  if (!removes || !result || result.rule === 'printed command') return [];
  const { commands, existing, objects, lines, view } = seen;
  const kinds = commands
    .flatMap(({ at, writes }) => (at <= result.at ? writes : []))
    .flatMap(({ object, action }) => (/^(remove|prune)$/.test(action) ? object : []));
  const touched = lines.flatMap((line) => idsIn({ ...line.effect.changes, ...line.effect.drifts }));
  const present = listed(view);
  return existing.filter(
    (id) =>
      !(id in present || objects.has(id) || touched.includes(id)) &&
      !(isByPort(id) || isKind(id, 'volume')) &&
      kinds.includes(objectOf(id).kind) &&
      agreesWith({ [id]: null }, view),
  );
}

/** Whether a change is missing, as it is after **Read ahead**, or after another way to the goals. */
function isLeftOut(seen: Seen, { effect: { isChange, changes }, part }: Line): boolean {
  if (!isChange || isChanging(seen)) return false;
  return changes ? !agreesWith(changes, seen.view) : !seen.progress.runs?.[part];
}

export function departureOf(
  { differences, inherited }: GuideState,
  seen: Seen,
  results: Results,
): Departure | undefined {
  const { step, progress, lines } = seen;
  const cards = cardsOf(step);
  const shown = lastShownCard(step, progress);
  const fresh = differences.filter((each) => !inherited.includes(keyOf(each)));
  const gone = new Set<ObjectId>();
  const following = lines.flatMap((line, i) => {
    const card = cards.findIndex((each) => each.includes(line.part)) + 1;
    if (card === 0 || card > shown) return [];
    const result = results[i];
    const removed = alsoRemoved(seen, line, result);
    for (const id of removed) gone.add(id);
    const isOther =
      removed.length > 0 ||
      fresh.some(({ version }) => version?.line === i) ||
      (result ? result.kind === 'different' : isLeftOut(seen, line));
    return isOther ? card : [];
  });
  if (following.length === 0) return undefined;
  // The text after the step's last command sums up the earlier ones too.
  const last = cards.findLastIndex((card) => step.parts[card[0]! - 1]?.kind === 'command');
  const isText = (card: number) => card <= shown && step.parts[cards[card]![0]!]!.kind === 'prose';
  return { cards: [...new Set([...following, last])].filter(isText), gone: [...gone] };
}
