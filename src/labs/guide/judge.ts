/**
 * The judgment of the learner's run against the lab's: its differences, and the result of each of the step's
 * lines.
 */
import { playedLines } from '../effects/rehearsal.ts';
import { fileOf, textOf } from '../lab/lab.ts';
import { cardsOf, openCard } from '../progress/cards.ts';
import { commandsAfter, openPredictions } from '../progress/progress.ts';
import { Deeds, type Match } from './deeds.ts';
import { hasOtherSetting, type Difference } from './difference.ts';
import { changedBy, type Line } from './expected.ts';
import { isAboutItsNode, mixUpIn } from './mix-up.ts';
import { Objects } from './objects.ts';
import type { GuideState, Result, Results, Seen } from './observation.ts';
import { printedCommand, RULES, type Evidence } from './rules.ts';
import { spelled } from './spelling.ts';

export interface Judgment {
  readonly results: Results;
  readonly differences: readonly Difference[];
  /** The indexes of the lines that are undone because of a mix-up. */
  readonly mixedUp: readonly number[];
  /** How one of the step's commands ended, if it ends the other way in the lab's run. */
  readonly otherEnding: Match['otherEnding'];
}

function firstAnswer(evidence: Evidence, looksAhead?: true): Result | undefined {
  for (const rule of RULES) {
    const answer = rule.looksAhead === looksAhead && rule.apply(evidence);
    if (answer) return { ...answer, rule: rule.name };
  }
  return undefined;
}

export function judge(state: GuideState, seen: Seen): Judgment {
  const { step, progress, lines, commands, view } = seen;
  const deeds = new Deeds(commands, view);
  const results = lines.map((_, i) => state.reached[i]);
  const objects = new Objects(seen, state.inherited, results, deeds);
  const parts = openPredictions(step, progress).flatMap((at) => commandsAfter(step, at));
  const tests = lines.flatMap(({ part }, i) => (parts.includes(part) ? i : []));
  const judged: Evidence[] = [];
  /** The differences of commands that leave no object behind. */
  const passing: Difference[] = [];
  const undone: Line[] = [];
  let since = -1;
  for (const [index, line] of lines.entries()) {
    const ids = changedBy(line);
    const sharesObject = (other: Line) => changedBy(other).some((id) => ids.includes(id));
    // Different objects can be changed in any order. Anything else depends on the changes above it, and all on
    // the files.
    const isEarly = undone.some(
      (each) =>
        ids.length === 0 || sharesObject(each) || (each.line.kind === 'write' && line.part >= 0),
    );
    const readyAt = Math.max(
      -1,
      ...lines.slice(0, index).map((each, i) => (sharesObject(each) ? timeOf(results[i]) : -1)),
    );
    const isDue = !isEarly && ids.every((id) => index <= objects.lastLineFor(id));
    const known = { seen, line, index, since, readyAt, isDue, tests, objects, deeds, results };
    const match = isDue ? takeActions(known, state) : undefined;
    const evidence = { ...known, match, isMixedUp: !match && !!mixUpIn(deeds.all, line, seen) };
    judged.push(evidence);
    const answer = firstAnswer(evidence);
    if (answer?.rule === 'same actions') passing.push(...evidence.match!.differences);
    const result = (results[index] ??= answer);
    if (!line.effect.isChange) continue;
    if (result) since = Math.max(since, result.at);
    else if (line.isShown && !isOnEarlierCard(line, seen)) undone.push(line);
  }
  for (const evidence of judged) results[evidence.index] ??= firstAnswer(evidence, true);
  const otherEnding = judged.map(otherEndingOf).find(Boolean);
  const calls = commands.flatMap(({ docker }) => docker);
  const differences = [...objects.differences(), ...passing].map((each) =>
    spelled(each, calls, writtenSoFar(seen)),
  );
  const mixedUp = judged.flatMap(({ index, isMixedUp }) =>
    isMixedUp && !results[index] ? index : [],
  );
  return { results, differences, mixedUp, otherEnding };
}

/** The other rules know only a time by which the line was done. */
const timeOf = (result: Result | undefined) =>
  result?.rule === 'printed command' || result?.rule === 'same actions' ? result.at : -1;

const writtenSoFar = ({ lab, progress }: Seen) =>
  lab.steps
    .slice(0, progress.step + 1)
    .flatMap(playedLines)
    .map(textOf)
    .join('\n');

function otherEndingOf(evidence: Evidence): Judgment['otherEnding'] {
  const { line, index, results, match, deeds, since, isDue } = evidence;
  if (results[index] || !isDue) return match?.otherEnding;
  const failed = line.effect.actions?.map((each) => deeds.failureAt(each, since)).find(Boolean);
  return failed && { kind: 'failed', at: failed.at };
}

/** Uses up the actions that match a line, whichever rule decides it, so that they can't count for a later line. */
function takeActions(evidence: Omit<Evidence, 'match' | 'isMixedUp'>, state: GuideState) {
  const { seen, line, since, deeds } = evidence;
  const { isOffTrack, voidedAt = -1, runs } = seen.progress;
  const acceptsFailure = hasOtherSetting(state) && !isOffTrack && !line.effect.isChange;
  const isRefused = runs?.[line.part] && !acceptsFailure && !printedCommand(evidence);
  return deeds.take(line.effect.actions ?? [], {
    since,
    after: voidedAt,
    acceptsFailure,
    acceptsFlags: line.isShown && changedBy(line).length === 0,
    needsNode: isAboutItsNode(line, seen.step),
    refused: isRefused ? textOf(line.line) : undefined,
  });
}

function isOnEarlierCard({ line, part }: Line, { step, progress }: Seen): boolean {
  const at =
    line.kind === 'write'
      ? step.parts.findIndex((each) => 'file' in each && each.file === fileOf(step, line))
      : part;
  return at >= 0 && at < cardsOf(step)[openCard(step, progress)]![0]!;
}
