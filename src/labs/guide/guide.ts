/**
 * The guide: a pure function from its state and an observation to its next state. The page, `--slips`, `--ways`
 * and the tests only read the cluster and run the scripts that it asks for. It has three rules.
 *
 * 1. Only goals and questions decide whether a step is done (`withGoals`). Any read of an object opens the card
 *    that asks for a look, and a goal that has stopped holding is marked.
 * 2. Changes are compared whole. Each line of the step is the same as in the lab's own run, different, or not yet
 *    done (rules.ts). Every field of a spec counts (effects/specs.ts), and a difference lasts until it is undone.
 * 3. Consequences count, not settings (consequence.ts). A prediction whose claim holds is graded, whatever the
 *    learner typed, and another setting costs nothing until something follows from it. The text after such a
 *    command is only introduced as the lab's (departure.ts). If an object is missing, stopped or in the way,
 *    no prediction is graded, and the command behind it can be undone (blame.ts). Nor is one graded if its
 *    command ran on another object (mix-up.ts).
 *    What Drydock can't read, it neither blocks nor asserts.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { isEqual } from '../../model/index.ts';
import { commandFacts } from '../../model/commands/facts.ts';
import { followCards, isOver } from '../progress/cards.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { isAboutTerminal } from '../format/check.ts';
import { isKind, type ObjectId } from '../effects/object-id.ts';
import { listed } from '../effects/state.ts';
import { isIncident, isPlayed, textOf, type Check } from '../lab/lab.ts';
import {
  areMet,
  commandsAfter,
  evaluateGoals,
  openPredictions,
  withVerdicts,
} from '../progress/progress.ts';
import type { LabProgress } from '../progress/progress.ts';
import { scriptKey } from '../checks/script.ts';
import { watched, withAssumptions } from './assumed.ts';
import { withBlame } from './blame.ts';
import { choiceIn } from './choice.ts';
import { consequenceOf, failedRequests, restsOnOutcome } from './consequence.ts';
import { departureOf } from './departure.ts';
import { hasOtherSetting, isBlocking, keyOf, type Difference, type Trouble } from './difference.ts';
import { expectedOf } from './expected.ts';
import { judge, type Judgment } from './judge.ts';
import type { GuideState, Observation, Results, Seen } from './observation.ts';
import { latestChange } from './rules.ts';
import { withGrounds, withRuns } from './runs.ts';

export interface Guidance {
  readonly state: GuideState;
  readonly progress: LabProgress;
  /** Empty until the objects have been surveyed. */
  readonly results: Results;
  /** Changes whenever the objects or the results of scripts may have. */
  readonly stamp: string;
  /** The objects to survey. No card opens and no verdict is given until that is done. */
  readonly reads: readonly ObjectId[];
  /** The goals that have yet to be tried on a copy of the cluster. */
  readonly scripts: readonly Check[];
  /** The scripts to run once for each stamp: assumptions, and goals that may have stopped holding. */
  readonly rechecks: readonly Check[];
  /** Set if only time can settle a difference, so that the guide must look again. */
  readonly isSettling: boolean;
}

export const NEW_GUIDE: GuideState = {
  step: 0,
  reached: {},
  differences: [],
  said: [],
  inherited: [],
  held: [],
  broken: [],
};

/** The first thing that keeps the step from working as written. */
export const troubleOf = ({ differences, broken }: GuideState): Trouble | undefined =>
  differences.find(isBlocking) ?? broken[0];

/** The settings that differ from the lab's, and that no earlier step has told. */
export function untoldSettings({ differences, said }: GuideState): Difference[] {
  // A file's text changes with each edit, but it stays the same difference.
  const isTold = (each: Difference) =>
    isKind(each.id, 'file')
      ? said.some((key) => key.startsWith(keyOf({ ...each, own: '' })))
      : said.includes(keyOf(each));
  return differences.filter((each) => !isBlocking(each) && !isTold(each));
}

/** The state for a new attempt at a step. A later step doesn't tell the same differences again. */
export function newAttempt(
  { step: last, said, differences }: GuideState,
  step: number,
): GuideState {
  const told =
    step > last ? [...said, ...differences.filter((each) => !isBlocking(each)).map(keyOf)] : said;
  return { ...NEW_GUIDE, step, said: told, inherited: told };
}

/** The time that an engine gets to finish what a command has begun. */
const SETTLE_US = 2 * SECOND_US;
const NOTHING = { results: [], stamp: '', reads: [], scripts: [], rechecks: [], isSettling: false };

export function guide(before: GuideState, observed: Observation): Guidance {
  const { lab, rehearsal, view, now, survey } = observed;
  const index = observed.progress.step;
  const step = lab.steps[index];
  let state = before.step === index ? before : newAttempt(before, index);
  if (!step) return { ...NOTHING, state, progress: observed.progress };
  const commands = (view.commands ?? []).map(commandFacts);
  const played = rehearsal[index];
  const given = { ...observed, ...expectedOf(lab, rehearsal, index), step, played, commands };
  const choice = choiceIn(given);
  // The caller looks again, with the lab that follows this choice.
  if (choice)
    return { ...NOTHING, state, progress: { ...observed.progress, choice }, isSettling: true };
  const stamp = stampOf(given);
  const isRead = given.objects.size === 0 || survey?.stamp === stamp;
  let progress = withGoals(given);
  const seen = { ...given, progress };
  state = withAssumptions({ openedAt: now, failedBefore: failedRequests(seen), ...state }, seen);
  const judgment = isRead ? judge(state, seen) : undefined;
  const differences = worthTelling(judgment?.differences ?? [], state, seen);
  let isSettling = differences.some((each) => maySettle(each, state, seen));
  if (judgment && !isSettling) {
    const hadOtherSetting = hasOtherSetting(state);
    state = withJudgment({ ...state, differences }, seen, judgment.results);
    state = withBlame(state, seen, judgment.results);
    progress = withTrouble(state, seen, hadOtherSetting);
    // The judgment still counts the tests that have just been voided, and hasn't allowed for a new setting.
    if (
      progress.voidedAt !== seen.progress.voidedAt ||
      (hasOtherSetting(state) && !hadOtherSetting)
    )
      return guide(state, { ...seen, progress });
    progress = withRuns(state, { ...seen, progress }, judgment.results);
    progress = withGrounds({ ...seen, progress }, judgment);
    ({ state, progress, isSettling } = withOutcome(state, { ...seen, progress }, judgment));
    progress = followCards(lab, progress, view.commands && commands);
    state = { ...state, departure: departureOf(state, { ...seen, progress }, judgment.results) };
  }
  const { results } = progress;
  // On a real node, a script's side effects stay.
  const standing = step.checks.filter(
    (_, i) =>
      results[i]!.done && !seen.isOtherEngine && (played?.standing.includes(i) ?? isIncident(lab)),
  );
  return {
    state,
    progress,
    results: judgment?.results ?? [],
    stamp,
    reads: isRead ? [] : [...seen.objects.keys()],
    scripts: step.checks.filter(
      (check, i) => (check.script ?? isPlayed(check)) && !check.drill && !results[i]!.done,
    ),
    rechecks: [...watched(state, seen), ...standing].filter(({ script }) => script),
    isSettling,
  };
}

/** A new difference may be a command's work in progress, or an engine's. */
function maySettle(difference: Difference, state: GuideState, { commands, now }: Seen): boolean {
  const change = latestChange(commands);
  if (!change || state.differences.map(keyOf).includes(keyOf(difference))) return false;
  const isDue = isBlocking(difference) && difference.version?.line !== -1;
  return (
    now < (change.writes.at(-1) ?? change).at + SETTLE_US && (change.status === undefined || isDue)
  );
}

function stampOf({ lab, objects, view, commands, editedAt, progress, played }: Seen): string {
  const all = listed(view);
  const work = commands.slice(-5).map(({ at, endedAt, writes }) => [at, endedAt, writes.length]);
  const facts = [...objects.keys()].map((id) => all[id]);
  // An incident has no rehearsal to name its objects, and a task can end long after the command.
  const states = Object.values(isIncident(lab) ? view.screens : {}).flatMap(({ containers }) =>
    containers.map(({ Id, State }) => [Id, State]),
  );
  return JSON.stringify([
    states,
    progress.step,
    progress.choice,
    played !== undefined,
    editedAt,
    work,
    facts,
  ]);
}

/**
 * Rule 1. The goals that hold at the end of the lab's own run must hold together. Once they have, a goal stays
 * met, but is marked while it is false.
 */
function withGoals(seen: Seen): LabProgress {
  const { lab, step, played, progress: before, view, isRevisit, isOtherEngine } = seen;
  const onlyLooks = played?.lines.every(({ isChange, directory }) => !isChange && !directory);
  const progress = evaluateGoals(
    lab,
    onlyLooks && !before.onlyLooks ? { ...before, onlyLooks } : before,
    view,
  );
  if ((isRevisit && !isIncident(lab)) || lab.isExam) return progress;
  const results = step.checks.map((check, i) => {
    const result = progress.results[i]!;
    const isUnread = check.script && view.scripts?.[scriptKey(check.script)] === undefined;
    const isEvent =
      isPlayed(check) || isAboutTerminal(check) || played?.standing.includes(i) === false;
    if (!result.done || isUnread || isEvent) return result;
    const { done, reason } = check.evaluate(view);
    if (done) return result.hasLapsed ? { done, begun: true } : result;
    if (played?.isSolved && !isOtherEngine && !areMet(before))
      return { done: false, begun: true, ...(reason && { reason }) };
    return { done: true, begun: true, hasLapsed: true, ...(reason && { reason }) };
  });
  return isEqual(results, progress.results) ? progress : { ...progress, results };
}

/** Once a step is over, what the learner then removes or stops is the next step's concern. */
function worthTelling(found: readonly Difference[], state: GuideState, seen: Seen) {
  const { step, played, progress, isTouched } = seen;
  if (!played) return [];
  if (!isTouched || !isOver(step, progress)) return found;
  const known = state.differences.map(keyOf);
  return found.filter((each) => !isBlocking(each) || known.includes(keyOf(each)));
}

function withJudgment(state: GuideState, seen: Seen, results: Results): GuideState {
  const { differences } = state;
  const reached = results.flatMap((result, i) =>
    result?.kind === 'same' && seen.lines[i]!.effect.isChange ? [[i, result] as const] : [],
  );
  const inherited = seen.isTouched ? state.inherited : [...state.said, ...differences.map(keyOf)];
  const wasBlocked = state.wasBlocked || differences.some(isBlocking) || state.broken.length > 0;
  const isSolved = seen.step.checks.length > 0 && areMet(seen.progress);
  const solvedAt = isSolved ? (state.solvedAt ?? seen.now) : undefined;
  return { ...state, inherited, wasBlocked, solvedAt, reached: Object.fromEntries(reached) };
}

/** Rule 3. Once the run is repaired, the commands that test an open prediction must run again. */
function withTrouble(state: GuideState, seen: Seen, hadOtherSetting: boolean): LabProgress {
  const { step, progress, isRevisit, commands, lines } = seen;
  const isOffTrack = troubleOf(state) !== undefined || Boolean(isRevisit && hasOtherSetting(state));
  if (isOffTrack) return progress.isOffTrack ? progress : { ...progress, isOffTrack };
  const isUndone = progress.isDifferent && hadOtherSetting && !hasOtherSetting(state) && !isRevisit;
  if (!progress.isOffTrack && !isUndone) return progress;
  // A skipped change may be its own repair, and the learner has just made it.
  const isRepair = ({ part, line, effect }: Seen['lines'][number]) =>
    effect.isChange &&
    isSameCommand(textOf(line), commands.at(-1)?.lines.at(-1)?.text ?? '') &&
    !!progress.runs?.[part];
  const stale = openPredictions(step, progress)
    .flatMap((at) => commandsAfter(step, at))
    .filter((part) => part !== lines.find(isRepair)?.part);
  const runs = Object.entries(progress.runs ?? {}).filter(([at]) => !stale.includes(Number(at)));
  const voidedAt = commands.at(-1)?.at;
  const isDifferent = progress.isDifferent && !isUndone;
  return { ...progress, isOffTrack, isDifferent, voidedAt, runs: Object.fromEntries(runs) };
}

/** Rule 3. With another setting, only a prediction's claim or the same outcome can settle it. */
function withOutcome(state: GuideState, seen: Seen, judgment: Judgment) {
  const { step, view, isRevisit, progress: before } = seen;
  const found = before.isOffTrack ? undefined : consequenceOf(state, seen, judgment);
  const consequence = found === 'pending' ? undefined : found;
  const isDifferent = isRevisit ? Boolean(before.isDifferent) : consequence !== undefined;
  const marked = isDifferent === Boolean(before.isDifferent) ? before : { ...before, isDifferent };
  const needsClaim = (at: number) =>
    isDifferent || (hasOtherSetting(state) && !restsOnOutcome(seen, at));
  return {
    state: { ...state, consequence },
    progress: withVerdicts(step, marked, view, needsClaim),
    isSettling: found === 'pending',
  };
}
