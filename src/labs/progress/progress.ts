/**
 * A learner's progress through a lab: the current step, the terminal output since it started, the checks that
 * pass, and the answers and predictions. Pure functions on plain values, shared by the page and the tests.
 */
import { isDockerQuery, type NodeScreen } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts, type CommandFacts } from '../../model/commands/facts.ts';
import { isChaosLine } from '../commands/chaos-line.ts';
import { areRightChoices, isRightAnswer } from '../lab/answers.ts';
import { NOT_YET, type LabView, type CheckResult } from '../../sim/conditions/view.ts';
import { stripControls } from '../../sim/script/prompt.ts';
import { clickAnswers } from '../lab/click-answers.ts';
import type { NodePair } from '../lab/trade-names.ts';
import { allows } from './help.ts';
import { undiagnosed } from './undiagnosed.ts';
import {
  isExperimentOnly,
  openQuestionIn,
  type Lab,
  type LabPart,
  type LabQuestion,
  type LabStep,
} from '../lab/lab.ts';

/** Indexes of the picked choices, or the typed text. */
export type GivenAnswer = readonly number[] | string;

export interface FirstAnswer {
  readonly answer: GivenAnswer;
  readonly isRight: boolean;
}

/** The learner's latest run of one of the step's commands. */
export interface CommandRun {
  /**
   * Set if the learner took another way (guide/rules.ts). `effect`: it did what the command does. `signs`: only
   * the goals or later work vouch for it, so a verdict still needs the expected output.
   */
  readonly basis?: 'effect' | 'signs' | undefined;
  /** Whether a file above the command hadn't been written. Such a run isn't the one that the text describes. */
  readonly lacksFiles?: boolean | undefined;
  /** Whether an earlier run lacked files, so that only this one counts. */
  readonly isRetry?: boolean | undefined;
  readonly node: string;
  /** The virtual time at which the learner entered the command. */
  readonly at: number;
  /** The last part of what the command printed before the next prompt. */
  readonly output: string;
}

/** What keeps a step's next card from opening. `succeeded` is for a command that is meant to fail. */
export type CardHold =
  | 'unwritten'
  | 'untried'
  | 'running'
  | 'failed'
  | 'succeeded'
  | 'unanswered'
  | 'pending';

export interface CardProgress {
  /** The index of the open card. */
  readonly open: number;
  readonly hold?: CardHold | undefined;
  /** The index of the command that `hold` is about. */
  readonly heldAt?: number | undefined;
}

/** Another node with the same role, which the step follows (guide/choice.ts). */
export interface NodeChoice extends NodePair {
  /** Whether the learner has changed that node, so that the later steps follow it too. */
  readonly isLasting: boolean;
}

export interface LabProgress {
  readonly step: number;
  readonly choice?: NodeChoice | undefined;
  /** The result of each of the step's checks. A check stays passed even if the cluster changes afterward. */
  readonly results: readonly CheckResult[];
  readonly printed: Readonly<Record<string, string>>;
  /**
   * Indexes into the step's list of content blocks (`parts`): the questions that the learner answered
   * correctly, and the predictions that the learner made.
   */
  readonly answered: readonly number[];
  /**
   * The learner's answers, keyed by the question's index in the step's content, so that they can be shown
   * again.
   */
  readonly given?: Readonly<Record<number, GivenAnswer>>;
  /** The first answer to each question, right or wrong, keyed like `given`. */
  readonly first?: Readonly<Record<number, FirstAnswer>>;
  /** The answers that were judged wrong, in order. They aren't restored, because an assignment records them. */
  readonly rejected?: Readonly<Record<number, readonly GivenAnswer[]>>;
  /** The commands that the learner has run, by their index in the step's content. */
  readonly runs?: Readonly<Record<number, CommandRun>>;
  /**
   * For each prediction (a question asked before a command runs): 'unmet' while the cluster isn't in the state
   * that it expects, and permanently 'known' once the learner has seen the outcome.
   */
  readonly outcomes?: Readonly<Record<number, 'unmet' | 'known' | undefined>>;
  readonly cards?: CardProgress | undefined;
  /**
   * True while something that the step needs is missing, stopped or in the way. No prediction gets a verdict then.
   */
  readonly isOffTrack?: boolean;
  /** True once another setting has had a consequence. A prediction is then graded only if its claim holds. */
  readonly isDifferent?: boolean | undefined;
  /** The time of the last command before a repair. Predictions must be tested again after it. */
  readonly voidedAt?: number | undefined;
  /** Set if the step's solution changes nothing, so that later steps don't need it. */
  readonly onlyLooks?: boolean;
  /** The predictions that wait for the work above them. */
  readonly early?: readonly number[] | undefined;
  /** For each prediction on the picture: the right objects, as they were when its outcome became known. */
  readonly found?: Readonly<Record<number, readonly string[]>> | undefined;
  readonly finished: boolean;
}

/** Amount of output kept per node: enough for a long listing. */
const PRINTED_MAX = 20_000;
/** Amount of output kept per command: enough for an error message. */
const OUTPUT_MAX = 1000;

export function startLab(lab: Lab): LabProgress {
  return beginStep(lab, 0);
}

function beginStep(lab: Lab, step: number): LabProgress {
  const results = (lab.steps[step]?.checks ?? []).map(() => NOT_YET);
  return { step, results, printed: {}, answered: [], finished: step >= lab.steps.length };
}

/** Records output from a terminal on `node`. */
export function notePrinted(progress: LabProgress, node: string, text: string): LabProgress {
  const plain = stripControls(text);
  const after = ((progress.printed[node] ?? '') + plain).slice(-PRINTED_MAX);
  let next = { ...progress, printed: { ...progress.printed, [node]: after } };
  for (const [part, run] of Object.entries(progress.runs ?? {})) {
    if (run.node !== node || hasFinished(run)) continue;
    const output = (run.output + plain).slice(-OUTPUT_MAX);
    next = { ...next, runs: { ...next.runs, [part]: { ...run, output } } };
  }
  return next;
}

/** Whether the output ends in a prompt. A bare `> ` doesn't count, since it is the continuation prompt. */
export function hasFinished({ output, basis }: CommandRun): boolean {
  // A progress display redraws its lines without line feeds, so the kept part of a long one may have none.
  const lines = output.replaceAll('\r', output.length < OUTPUT_MAX ? '' : '\n');
  return basis !== undefined || /\n.*([#$]|\S>) $/.test(lines);
}

/** Whether a command was typed, or is a fault that was injected in the picture, unlike a setup script. */
export const isByLearner = ({ isTyped, lines, faults }: CommandFacts): boolean =>
  isTyped || (lines.length === 0 && faults.length > 0);

/** Strips whitespace, quotes, backslashes and join tokens, so that commands can be compared loosely. */
export const squeeze = (text: string) => text.replace(/\{\w+-token\}|SWMTKN\S+|[\s\\'"]/g, '');

/**
 * Records that the learner pressed Return on `node`, if that ran one of the step's commands. `lines` holds one
 * or more guesses at what was entered, each of which may start with a prompt. A multiline command is also
 * recognized by its first line.
 */
export function noteEntered(
  step: LabStep,
  progress: LabProgress,
  { node, lines, at }: { readonly node: string; readonly lines: string; readonly at: number },
): LabProgress {
  const readings = lines.split('\n').flatMap((line) => [line, line.replace(/^.*?[#$>] /, '')]);
  // A tip may put a fix in front of the command.
  const entered = new Set(
    readings.flatMap((line) => [line, line.replace(/^.*?&&/, '')]).map(squeeze),
  );
  const matches = step.parts.slice(0, shownParts(step, progress)).flatMap((part, i) => {
    if (part.kind !== 'command' || part.command.node !== node) return [];
    const { text } = part.command;
    return entered.has(squeeze(text)) || entered.has(squeeze(text.split('\n')[0]!)) ? i : [];
  });
  // A step may list a command twice, such as `curl` before and after a change. Count the input as the occurrence
  // that tests a pending prediction, or else as the first one that hasn't run.
  const awaited = progress.answered
    .filter((part) => step.parts[part]?.kind === 'prediction')
    .flatMap((part) => (progress.outcomes?.[part] === 'known' ? [] : commandsAfter(step, part)));
  const candidates = [matches.filter((i) => awaited.includes(i)), matches].find(
    (is) => is.length > 0,
  );
  const { runs = {} } = progress;
  const part = candidates?.find((i) => !runs[i] || runs[i].lacksFiles) ?? candidates?.at(-1);
  if (part === undefined) return progress;
  const run = { node, at, output: '', ...(runs[part]?.lacksFiles && { isRetry: true }) };
  return { ...progress, runs: { ...runs, [part]: run } };
}

const isUnfounded = ({ isOffTrack, runs = {} }: LabProgress) =>
  isOffTrack || Object.values(runs).some(({ lacksFiles }) => lacksFiles);

/** Whether a command tried to change something. Traces don't show file edits, so any other program counts. */
export const isAttempt = ({ isAction, docker, status }: CommandFacts): boolean =>
  isAction ||
  docker.some(({ command, usage }) => !usage && !isDockerQuery(command)) ||
  (docker.length === 0 && status !== undefined);

/** Reevaluates the checks and predictions against the cluster. Returns the same object if nothing changed. */
export function evaluateStep(
  lab: Lab,
  progress: LabProgress,
  screens: Readonly<Record<string, NodeScreen>>,
  scripts: LabView['scripts'] = {},
  requests?: LabView['requests'],
  commands?: LabView['commands'],
): LabProgress {
  const step = lab.steps[progress.step];
  if (!step) return progress;
  const view: LabView = { screens, printed: progress.printed, scripts, requests, commands };
  return withVerdicts(step, evaluateGoals(lab, progress, view), view);
}

export function evaluateGoals(lab: Lab, progress: LabProgress, view: LabView): LabProgress {
  const step = lab.steps[progress.step]!;
  const hasTried = view.commands?.map(commandFacts).some(isAttempt) ?? true;
  let changed = false;
  const results = step.checks.map((check, i) => {
    const before = progress.results[i];
    if (before && (check.drill || (before.done && !before.isUnsure))) return before;
    const seen = check.evaluate(view);
    // Most looks run no scripts, so a script keeps its last observation.
    const latest = check.script && !seen.done && !seen.reason ? (before ?? seen) : seen;
    // Before an attempt, only partial progress is shown.
    const isPartial = latest.begun && latest.reason?.kind !== 'proviso';
    const isTold = allows('observation', { lab }) && (hasTried || isPartial);
    const now = isTold ? latest : undiagnosed(latest);
    if (before?.done && now.done) {
      changed = true;
      return { ...now, isUnsure: false };
    }
    if (
      before &&
      before.done === now.done &&
      JSON.stringify(before.reason) === JSON.stringify(now.reason)
    )
      return before;
    changed = true;
    return now;
  });
  return changed ? { ...progress, results } : progress;
}

/** `needsClaim` says whether only its `expect` check can settle a prediction. */
export function withVerdicts(
  step: LabStep,
  progress: LabProgress,
  view: LabView,
  needsClaim = (_at: number) => Boolean(progress.isDifferent),
): LabProgress {
  let next = progress;
  for (const [i, part] of step.parts.entries()) {
    if (part.kind !== 'prediction') continue;
    const outcome = outcomeOf(step, next, i, view, needsClaim(i));
    if (outcome !== next.outcomes?.[i])
      next = { ...next, outcomes: { ...next.outcomes, [i]: outcome } };
    const { click } = part.question;
    if (!click || outcome !== 'known' || next.found?.[i]) continue;
    const objects = clickAnswers(click, view, next.runs?.[commandsAfter(step, i)[0] ?? -1]?.at);
    if (objects.length > 0) next = { ...next, found: { ...next.found, [i]: objects } };
  }
  return next;
}

/**
 * Returns the indexes of the commands that test the prediction at index `at` of the step's content: the first
 * consecutive commands below it. Empty if a question or an exercise (`task`) comes before any command.
 */
export function commandsAfter({ parts }: LabStep, at: number): number[] {
  const commands: number[] = [];
  for (const [i, part] of parts.entries()) {
    if (i <= at) continue;
    if (part.kind === 'command') commands.push(i);
    else if (commands.length > 0 || 'question' in part || part.kind === 'task') break;
  }
  return commands;
}

export const questionAt = ({ parts }: LabStep, at: number) =>
  (parts[at] as { readonly question: LabQuestion }).question;

/** Whether all commands that test a prediction have ended. */
export const isTested = (step: LabStep, { runs }: LabProgress, at: number): boolean =>
  commandsAfter(step, at).every((command) => runs?.[command] && hasFinished(runs[command]));

/** Whether the learner has begun to test a prediction, with its command or in a way of their own. */
export const isTried = (step: LabStep, { runs, outcomes }: LabProgress, at: number): boolean =>
  outcomes?.[at] === 'known' || commandsAfter(step, at).some((command) => runs?.[command]);

/**
 * Whether a test came too early, and can't be repeated because the step's later commands have finished its
 * work.
 */
function isOvertaken(step: LabStep, progress: LabProgress, at: number): boolean {
  const last = commandsAfter(step, at).at(-1) ?? Infinity;
  const hasGoneOn = step.parts.some((_, i) => i > last && progress.runs?.[i]);
  return (
    Boolean(lacksGrounds(progress, at)) && hasGoneOn && step.checks.length > 0 && areMet(progress)
  );
}

const isFault = (part: LabPart) => part.kind === 'command' && isChaosLine(part.command.text);

const lacksGrounds = ({ early }: LabProgress, at: number) => early?.includes(at);

export const openPredictions = ({ parts }: LabStep, { outcomes }: LabProgress): number[] =>
  parts.flatMap(({ kind }, i) => (kind === 'prediction' && outcomes?.[i] !== 'known' ? i : []));

/** Whether the goals with these indexes are met, or else all of the step's. */
export const areMet = ({ results }: LabProgress, goals: Iterable<number> = results.keys()) =>
  [...goals].every((goal) => results[goal]?.done);

// untranslated: lab syntax
export function isAboutOutput({ expect }: LabQuestion): boolean {
  if (!expect?.statement) return false;
  const { kind, values } = expect.statement;
  const [, verb, , output] = values;
  if (kind === 'node1 ran "docker ps"') return verb === 'ran';
  return kind.includes('node1 printed ') || (verb === 'got an answer from' && !!output);
}

/** Whether the learner has tested a prediction with their own commands, which may word the result differently. */
function isTestedOtherwise(step: LabStep, { runs = {} }: LabProgress, at: number): boolean {
  const last = commandsAfter(step, at).at(-1) ?? -1;
  return (
    runs[last]?.basis === 'effect' &&
    isAboutOutput(questionAt(step, at)) &&
    step.parts.slice(0, last).every(({ kind }, i) => kind !== 'command' || runs[i])
  );
}

function outcomeOf(
  step: LabStep,
  progress: LabProgress,
  at: number,
  view: LabView,
  needsClaim: boolean,
) {
  const before = progress.outcomes?.[at];
  const { expect } = questionAt(step, at);
  const isOpen = isUnfounded(progress) || (needsClaim && !expect) || lacksGrounds(progress, at);
  if (before === 'known' || isOpen) return before;
  if (!needsClaim && isTestedOtherwise(step, progress, at)) return 'known';
  if (expect && !expect.evaluate(view).done) return 'unmet';
  const [command] = commandsAfter(step, at);
  if (command === undefined) return expect || areMet(progress) ? 'known' : undefined;
  const run = progress.runs?.[command];
  // The learner may have injected the fault with the mouse instead of running the `chaos` command.
  if (!run) return before === 'unmet' && isFault(step.parts[command]!) ? 'known' : undefined;
  // If the prediction's `expect` check was true from the start, wait for the command to finish before revealing
  // the outcome.
  if (expect) return before === 'unmet' || hasFinished(run) ? 'known' : undefined;
  return hasFinished(run) && !lacksPrerequisite(step, at, run) ? 'known' : undefined;
}

const MISSING_PREREQUISITE =
  /no such (container|image|service|network|volume|object)|command not found|not a swarm manager|pull access denied|cannot connect to the docker daemon|is already in use/i;

/** Whether a command failed because of an earlier mistake, rather than with the error that the step teaches. */
function lacksPrerequisite(step: LabStep, at: number, { output }: CommandRun): boolean {
  const error = MISSING_PREREQUISITE.exec(output)?.[0].toLowerCase();
  const { ask, choices, after, expect } = questionAt(step, at);
  const topic = JSON.stringify([ask, choices, after, expect, step.checks]);
  return error !== undefined && !topic.toLowerCase().includes(error);
}

/**
 * The state of a prediction, which ends as `right` or `wrong`. The other states are:
 * - `open`: not answered.
 * - `run`: a command below the prediction has yet to run.
 * - `later`: the prediction has no command, so the outcome shows as the learner works through the step.
 * - `waiting`: the command or the cluster is still busy.
 * - `unfounded`: something that the prediction assumes is false.
 * - `different`: another setting has led to another outcome than the one that the prediction is about.
 * - `unjudged`: the outcome is known, but the run doesn't say which object in the picture is right.
 * - `early`: the work above the prediction isn't done yet.
 * - `off-track`: the command didn't run as the step intends, so its result proves nothing.
 */
export type PredictionState =
  | 'open'
  | 'run'
  | 'later'
  | 'waiting'
  | 'off-track'
  | 'unfounded'
  | 'different'
  | 'early'
  | 'unjudged'
  | 'right'
  | 'wrong';

/** How long the cluster may take to reach the state that a prediction expects. */
export const SETTLE_US = 60 * SECOND_US;

/** The state of the prediction at this index in the step. `now` is the virtual time. */
export function predictionState(
  step: LabStep,
  progress: LabProgress,
  at: number,
  now: number,
): PredictionState {
  if (!progress.answered.includes(at)) return 'open';
  const question = questionAt(step, at);
  if (progress.outcomes?.[at] === 'known') {
    const found = progress.found?.[at];
    if (question.click && !found) return 'unjudged';
    const isRight =
      found?.includes(String(progress.given?.[at])) ??
      progress.first?.[at]?.isRight ??
      isRightGiven(question, progress.given?.[at] ?? '');
    return isRight ? 'right' : 'wrong';
  }
  if (isUnfounded(progress)) return 'unfounded';
  const isSettled = progress.isDifferent || isOvertaken(step, progress, at);
  if (isSettled && isTested(step, progress, at)) return 'different';
  const commands = commandsAfter(step, at);
  if (commands.length === 0) return 'later';
  const runs = commands.flatMap((command) => progress.runs?.[command] ?? []);
  if (runs.some((run) => hasFinished(run) && lacksPrerequisite(step, at, run))) return 'off-track';
  if (!runs.every(hasFinished)) return 'waiting';
  if (runs.length < commands.length) return 'run';
  if (lacksGrounds(progress, at)) return 'early';
  return isAboutOutput(question) || runs.every((run) => now > run.at + SETTLE_US)
    ? 'off-track'
    : 'waiting';
}

/**
 * Whether an answer (picked choices or typed text) is right. If a command determines the correct answer, `output`
 * is what that command printed.
 */
export function isRightGiven(question: LabQuestion, answer: GivenAnswer, output?: string): boolean {
  return typeof answer === 'string'
    ? isRightAnswer(question, answer, output)
    : areRightChoices(question, new Set(answer));
}

/**
 * Whether a lab step's checks have passed and its questions are answered. A step with neither is always done.
 */
export function stepDone({ parts }: LabStep, { results, answered }: LabProgress): boolean {
  const has = (kind: LabPart['kind']) => parts.some((part) => part.kind === kind);
  // Once the learner has solved a challenge, there is nothing left to predict.
  const isChallenge = results.length > 0 && has('task') && !has('command');
  const isOpen = ({ kind }: LabPart, i: number) =>
    (kind === 'question' || kind === 'open' || (kind === 'prediction' && !isChallenge)) &&
    !answered.includes(i);
  return results.every(({ done }) => done) && !parts.some(isOpen);
}

/**
 * Whether a learner at the end of a lab completed it rather than skipping ahead: either the last step's checks
 * passed, or at least half of the steps are listed in `done`. Experiments and open questions don't count.
 */
export function isThrough(lab: Lab, done: readonly number[]): boolean {
  const steps = lab.steps.filter((step) => !isExperimentOnly(lab, step) && !openQuestionIn(step));
  const completed = steps.filter((step) => done.includes(lab.steps.indexOf(step)));
  const hasEnded = completed.some((step) => step === steps.at(-1) && step.checks.length > 0);
  return hasEnded || 2 * completed.length >= steps.length;
}

/**
 * The number of the step's content blocks whose commands can count as run. A prediction holds back the blocks
 * after its own commands until the learner has answered and tried it.
 */
export function shownParts(step: LabStep, progress: LabProgress): number {
  const { parts } = step;
  const { answered, results, isDifferent } = progress;
  // A passed check also counts as having tried the prediction, since the learner may use their own command.
  const hasReachedGoal = results.some(({ done }) => done);
  const isPast = (at: number) =>
    commandsAfter(step, at).length === 0 ||
    isDifferent ||
    hasReachedGoal ||
    isTried(step, progress, at);
  const open = parts.findIndex(
    ({ kind }, i) => kind === 'prediction' && !(answered.includes(i) && isPast(i)),
  );
  return open < 0 ? parts.length : (commandsAfter(step, open).at(-1) ?? open) + 1;
}

/**
 * Records an attempt at a question. A prediction is answered by any attempt, and other questions by a right one.
 */
export function noteAnswer(
  step: LabStep,
  progress: LabProgress,
  part: number,
  attempt: FirstAnswer,
): LabProgress {
  const next = { ...progress, first: { [part]: attempt, ...progress.first } };
  const isAnswered = attempt.isRight || step.parts[part]?.kind === 'prediction';
  if (isAnswered) return answerPart(next, part, attempt.answer);
  const { rejected = {} } = progress;
  return {
    ...next,
    rejected: { ...rejected, [part]: [...(rejected[part] ?? []), attempt.answer] },
  };
}

/** Records an answer to the question at this index in the step. */
export function answerPart(progress: LabProgress, part: number, answer?: GivenAnswer): LabProgress {
  if (progress.answered.includes(part)) return progress;
  const given = { ...progress.given, ...(answer === undefined ? {} : { [part]: answer }) };
  return { ...progress, answered: [...progress.answered, part], given };
}

export function nextStep(lab: Lab, progress: LabProgress): LabProgress {
  return beginStep(lab, progress.step + 1);
}

/** Jumps to any step of the lab, or to its end. */
export function goToStep(lab: Lab, step: number): LabProgress {
  return beginStep(lab, Math.max(0, Math.min(step, lab.steps.length)));
}
