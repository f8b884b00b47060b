/**
 * What followed from a setting that differs from the lab's. Without a consequence, a difference changes nothing in
 * the guide. The step's outcome is compared with the rehearsal's: its commands, requests, claims and goals.
 */
import { sumOfCounts } from '../../api';
import { SECOND_US } from '../../lib/base';
import {
  areMet,
  commandsAfter,
  isAboutOutput,
  isTested,
  openPredictions,
  questionAt,
  SETTLE_US,
} from '../progress/progress';
import type { Judgment } from './judge';
import type { Consequence, GuideState, Seen } from './observation';

/** A command's trace arrives after its output. */
const TRACE_LAG_US = SECOND_US;

export const failedRequests = ({ view }: Pick<Seen, 'view'>): number =>
  sumOfCounts(view.requests?.failed);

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

/** The claims and goals that are still false although their work is done, each with the time that it has left. */
function awaited(seen: Seen, { results }: Judgment) {
  const { step, progress, view, lines } = seen;
  const claims = openPredictions(step, progress).flatMap((at) => {
    const question = questionAt(step, at);
    const { expect } = question;
    const run = progress.runs?.[commandsAfter(step, at).at(-1) ?? -1];
    if (!expect || !run || !isTested(step, progress, at) || progress.early?.includes(at)) return [];
    if (expect.evaluate(view).done || restsOnOutcome(seen, at)) return [];
    const isOutput = isAboutOutput(question);
    const consequence: Consequence = isOutput
      ? { kind: 'output' }
      : { kind: 'unmet', check: expect };
    // Once the goals are met, the cluster has settled.
    const isFinal = isOutput || (step.checks.length > 0 && areMet(progress));
    return { consequence, leftUs: (isFinal ? TRACE_LAG_US : SETTLE_US) - timeSince(run.at, seen) };
  });
  const goals = lines.flatMap(({ effect }, i) => {
    const goal = effect.goals?.find((each) => !areMet(progress, [each]));
    if (goal === undefined || !results[i]) return [];
    const consequence: Consequence = { kind: 'unmet', check: step.checks[goal]! };
    return { consequence, leftUs: SETTLE_US - timeSince(results[i].at, seen) };
  });
  return [...claims, ...goals];
}

/** `pending` means that only time can tell. */
export function consequenceOf(
  state: GuideState,
  seen: Seen,
  judgment: Judgment,
): Consequence | 'pending' | undefined {
  const count = failedRequests(seen) - (state.failedBefore ?? 0);
  if (seen.played?.losesNoRequest && count > 0) return { kind: 'requests', count };
  if (judgment.otherEnding) return { kind: judgment.otherEnding };
  const open = awaited(seen, judgment);
  return (
    open.find(({ leftUs }) => leftUs <= 0)?.consequence ?? (open.length > 0 ? 'pending' : undefined)
  );
}
