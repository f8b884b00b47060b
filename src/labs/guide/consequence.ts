/**
 * What followed from a setting that differs from the lab's. Without a consequence, a difference costs no
 * verdict. The step's outcome is compared with the rehearsal's: its commands, requests, claims and goals.
 */
import { sumOfCounts } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { isKind } from '../effects/object-id.ts';
import { textOf } from '../lab/lab.ts';
import {
  areMet,
  commandsAfter,
  isAboutOutput,
  isTested,
  openPredictions,
  questionAt,
  SETTLE_US,
} from '../progress/progress.ts';
import { hasOtherSetting } from './difference.ts';
import { isMentioned, wordsIn } from './expected.ts';
import type { Judgment } from './judge.ts';
import type { Consequence, GuideState, Seen } from './observation.ts';

/** A command's trace arrives after its output. */
const TRACE_LAG_US = SECOND_US;
/** The time that a claim gets once the step's goals are met. */
const AFTER_GOALS_US = 10 * SECOND_US;

export const failedRequests = ({ view }: Pick<Seen, 'view'>): number =>
  sumOfCounts(view.requests?.failed);

/** A moment's loss is a matter of timing, and traffic that was never answered is aimed at the wrong place. */
const isOutage = (lost: number, { view: { requests } }: Seen) =>
  lost > Math.max(2, (requests?.rate ?? 0) / 2) && sumOfCounts(requests?.answered) > 0;

function testsOf({ step, lines }: Seen, at: number) {
  const parts = commandsAfter(step, at);
  return lines.filter(({ part }) => parts.includes(part));
}

/**
 * Whether a prediction can be graded by the step's outcome, if that is the rehearsal's. That is so if it has no
 * claim, or if its claim quotes an error, which another client words differently.
 */
export function restsOnOutcome(seen: Seen, at: number): boolean {
  const question = questionAt(seen.step, at);
  const effects = testsOf(seen, at).map(({ effect }) => effect);
  if (!question.expect) return effects.every(({ goals = [] }) => areMet(seen.progress, goals));
  const fails = effects.at(-1)?.actions?.some(({ failure }) => failure) ?? false;
  const run = seen.progress.runs?.[commandsAfter(seen.step, at).at(-1) ?? -1];
  return fails && isAboutOutput(question) && run?.basis === 'effect';
}

/** The time since the end of the command that was running at `at`. One that opens a prompt may never end. */
function timeSince(at: number, { commands, now }: Seen): number {
  const { status, endedAt } = commands.find((each) => each.at >= at) ?? { status: 0 };
  return now - (status === undefined ? at + SETTLE_US : (endedAt ?? at));
}

/** A claim or a goal that is still false although its work is done, with the time that it has left. */
interface Awaited {
  readonly consequence: Consequence;
  readonly leftUs: number;
}

/**
 * A setting can leave no difference behind, as in an exercise or after a rollback. The goals then end the wait.
 */
function awaitedClaim(state: GuideState, seen: Seen, at: number): Awaited | [] {
  const { step, progress, view, now } = seen;
  const question = questionAt(step, at);
  const { expect } = question;
  if (!expect || !isTested(step, progress, at) || progress.early?.includes(at)) return [];
  if (expect.evaluate(view).done || restsOnOutcome(seen, at)) return [];
  const run = progress.runs?.[commandsAfter(step, at).at(-1) ?? -1];
  const sinceTest = run ? timeSince(run.at, seen) : Infinity;
  const isBlamable = run !== undefined && hasOtherSetting(state);
  if (run && isAboutOutput(question)) {
    // A run starts a moment before its trace.
    const kind =
      seen.commands.filter((each) => each.at >= run.at).length > 1 ? 'earlier' : 'output';
    return isBlamable ? { consequence: { kind }, leftUs: TRACE_LAG_US - sinceTest } : [];
  }
  const consequence = { kind: 'unmet', check: expect } as const;
  if (state.solvedAt !== undefined)
    return { consequence, leftUs: AFTER_GOALS_US - Math.min(sinceTest, now - state.solvedAt) };
  return isBlamable ? { consequence, leftUs: SETTLE_US - sinceTest } : [];
}

function awaitedGoals(seen: Seen, { results }: Judgment): Awaited[] {
  return seen.lines.flatMap(({ effect }, i) => {
    const goal = effect.goals?.find((each) => !areMet(seen.progress, [each]));
    if (goal === undefined || !results[i]) return [];
    const consequence = { kind: 'unmet', check: seen.step.checks[goal]! } as const;
    return { consequence, leftUs: SETTLE_US - timeSince(results[i].at, seen) };
  });
}

/**
 * Whether another setting can be why a step goes wrong. In an exercise, the learner's new work is the likelier
 * cause, so a container or service counts only if the solution names it or sends it a request.
 */
function isSuspect({ differences }: GuideState, { lines }: Seen): boolean {
  if (lines.every(({ isShown, effect }) => isShown || !effect.isChange)) return true;
  const names = [...wordsIn(lines.map(({ line }) => textOf(line)).join(' '))];
  const words = new Set([...names.filter((word) => /\D/.test(word)), ...wordsIn('', lines)]);
  return differences.some(
    ({ id, version }) =>
      !isKind(id, 'container', 'service') || isMentioned(id, version?.facts, words),
  );
}

/** `pending` means that only time can tell. */
export function consequenceOf(
  state: GuideState,
  seen: Seen,
  judgment: Judgment,
): Consequence | 'pending' | undefined {
  const awaited = openPredictions(seen.step, seen.progress).flatMap((at) =>
    awaitedClaim(state, seen, at),
  );
  if (hasOtherSetting(state)) {
    const count = failedRequests(seen) - (state.failedBefore ?? 0);
    if (seen.played?.losesNoRequest && isOutage(count, seen)) return { kind: 'requests', count };
  }
  if (hasOtherSetting(state) && isSuspect(state, seen)) {
    const { otherEnding } = judgment;
    if (otherEnding)
      return { kind: seen.commands.at(-1)!.at > otherEnding.at ? 'earlier' : otherEnding.kind };
    awaited.push(...awaitedGoals(seen, judgment));
  }
  if (awaited.length === 0) return undefined;
  return awaited.find(({ leftUs }) => leftUs <= 0)?.consequence ?? 'pending';
}
