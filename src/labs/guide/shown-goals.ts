/** The goals that the guide shows at one point of a step, and what it says about the unmet ones. */
import type { CheckResult, Reason } from '../../sim/conditions/index.ts';
import { partsOfLines, playedLines, type StepRehearsal } from '../effects/rehearsal.ts';
import type { Check, LabPart, LabStep } from '../lab/lab.ts';
import {
  cardsOf,
  lastShownCard,
  openCard,
  revealedParts,
  unansweredIn,
} from '../progress/cards.ts';
import type { LabProgress } from '../progress/progress.ts';

const isWork = ({ kind }: LabPart): boolean =>
  kind === 'command' || kind === 'task' || kind === 'file';

/** For each goal, the index of the part that asks for it: the command or task that reaches it in the lab's run. */
export function partsOfGoals(step: LabStep, played: StepRehearsal | undefined): number[] {
  const { parts, checks } = step;
  const shown = partsOfLines(step);
  let at = -1;
  const owners = playedLines(step).map((line, i) => {
    const end = shown.slice(i).find((part) => part > at) ?? parts.length;
    const isOwner = (part: LabPart) =>
      line.kind === 'write' && part.kind === 'file'
        ? part.file.path === line.path
        : part.kind === 'task' && line.kind !== 'wait' && line.kind !== 'pause';
    const asking = parts.findIndex((part, k) => k >= at && k < end && isOwner(part));
    at = Math.max(at, shown[i]!, asking);
    return at;
  });
  const prose = Math.max(
    0,
    [...parts, undefined].findIndex((part) => !part || 'question' in part) - 1,
  );
  const predicted = parts.findLastIndex(({ kind }) => kind === 'prediction');
  return checks.map(({ store, drill }, goal) => {
    if (drill) return parts.length - 1;
    // Break it answers the step's prediction, so it comes afterward.
    if (store && predicted > parts.findLastIndex(isWork)) return predicted;
    const line = played?.lines.findIndex(({ goals }) => goals?.includes(goal)) ?? -1;
    // A step may ask for its work in prose.
    return [owners[line] ?? -1, parts.findLastIndex(isWork)].find((part) => part >= 0) ?? prose;
  });
}

/**
 * Whether each goal is shown. A goal appears with its task, after the prediction about that task. Once it is met,
 * it stays until there is something else to do.
 */
export function shownGoals(step: LabStep, progress: LabProgress, owners: readonly number[]) {
  const cards = cardsOf(step);
  const start = cards[openCard(step, progress)]![0] ?? 0;
  const asked = unansweredIn(step, cards[lastShownCard(step, progress)]!, progress);
  const end = asked ?? (revealedParts(step, progress) || Infinity);
  const hasMovedOn = asked !== undefined || owners.some((part) => part >= start && part < end);
  return owners.map((part, i) => {
    const result = progress.results[i];
    return part < end && (part >= start || !hasMovedOn || !result?.done);
  });
}

/** These only repeat that the goal isn't met. */
const EMPTY: readonly Reason['kind'][] = [
  'no-command',
  'no-request',
  'not-run',
  'not-printed',
  'not-requested',
  'command-running',
  'script-failed',
];

/** Docker's errors about the learner's objects. Any other is about a command that only the check has run. */
const ERRORS = [
  [/no such container: (\S+)/i, 'no-container'],
  [/get (\S+): no such volume/i, 'no-volume'],
  [/(?:no such service: |service (?=\S+ not found))(\S+)/i, 'no-service'],
  [/(?:no such network: |network (?=\S+ not found))(\S+)/i, 'no-network'],
  [/no such image/i, 'no-image'],
  [/container \S+ is (?:not running|restarting|paused)/i, 'not-running'],
] as const;

const COUNTS = /\b(\d+|two|three|four|five|six|seven|all|both|each|every)\b/i;

/** What a check observed, if that means something to a learner who hasn't read the check. */
export function plainReason({ goal }: Check, { reason }: CheckResult): Reason | undefined {
  if (!reason || EMPTY.includes(reason.kind)) return undefined;
  // An author's own wording of a goal may not say what is counted.
  const isCounted = COUNTS.test(goal ?? '') && reason.kind !== 'too-many';
  if ('have' in reason && goal !== undefined && (!isCounted || reason.want === 1)) return undefined;
  if (reason.kind !== 'docker-error') return reason;
  const found = ERRORS.find(([pattern]) => pattern.test(reason.text));
  return found && { kind: found[1], name: found[0].exec(reason.text)![1] ?? '' };
}
