/**
 * Verification of a student's submitted run. The submission says when each check passed. This module replays
 * the run, evaluates each check again around that time, and accepts only those that pass.
 */
import { inEnglish } from '../../i18n/index.ts';
import { withTokens } from '../../host/run/play-script.ts';
import { tokenCommand } from '../../sim/script/values.ts';
import { printedError } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts, failureOf } from '../../model/index.ts';
import { stripControls } from '../../sim/script/index.ts';
import type { ScriptResults } from '../../sim/conditions/index.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import { goalOf } from '../translation/check-words.ts';
import { inSandbox, playDrill } from '../checks/drills.ts';
import { playSurvivals } from '../checks/survival-runs.ts';
import { isPlayed, isProjectFile, type Check, type LabScript, type LabStep } from '../lab/lab.ts';
import {
  isAttempt,
  isByLearner,
  isRightGiven,
  notePrinted,
  startLab,
  type LabProgress,
} from '../progress/progress.ts';
import { scriptKey, scriptResult } from '../checks/script.ts';
import type { Part } from './assignment.ts';
import { errorMessage, type Failure } from './errors.ts';
import { addedFaults, faultStepsOf, unaskedFaults } from './exam-faults.ts';
import { questionsOf, type JudgedAnswer, type StudentAnswer } from './given-answers.ts';
import type { Replayer } from './replayer.ts';
import { returnsIn, setupTime, terminalNodes } from './run-checks.ts';
import { cellOf, NO_CELL, type Cell, type Verdict } from './sheet.ts';
import { AFTER_FAULT, failingText, isComplete, shortfallsOf, WRONG_ANSWER } from './shortfall.ts';
import { NO_SETUP, type Shortfall } from './shortfall.ts';
import type { SubmittedPart } from './submission.ts';
import { attemptsAt, isSameAnswer, shortened, stepAt, withLikelyReturns } from './work.ts';
import type { StepError, StepWork, WorkByStep } from './work.ts';

/**
 * The times at which to evaluate a check, in seconds relative to when the student's page says it passed. Most
 * are later, because the page's clock lags behind the cluster's, especially at high speeds. One is a microsecond
 * earlier, because the next step's setup can undo a goal at the instant when it passed, as on a paused cluster.
 */
const LOOKS = [0, -0.5, -1 / SECOND_US, 0.25, 1, 4, 16, 64, 256];
/** A drill's time is exact. On a paused cluster, later inputs can share that instant. */
const DRILL_LOOKS = [0, -1 / SECOND_US];
/** How many seconds after the student enters a command to look for an error message in its output. */
const ERROR_LOOK = 2;
/** The number of seconds that the replay continues after the student's last input. */
const TAIL = 30;

/**
 * A passed check or a correct answer that the submission reports. It is confirmed if `holds` returns true at
 * one of `times`.
 */
interface Claim {
  readonly step: number;
  times: number[];
  holds(): Promise<boolean>;
  /** The description of the claim for when it isn't confirmed. */
  readonly failing: string;
  /** For an answer or a puzzle's moves: its index among the step's parts. */
  readonly answer?: number;
  /** The output of the question's command at the first look. */
  output?: string | undefined;
  isConfirmed?: boolean;
  /** In an exam: the goal was met, but after a fault that no task asked for. */
  followsFault?: boolean;
}

export class Examination {
  private readonly part: Part;
  private readonly submitted: SubmittedPart;
  private readonly run: SavedRun;
  private readonly replayer: Replayer;
  private readonly claims: Claim[] = [];
  private readonly errors = new Map<number, StepError>();
  private readonly causes = new Map<number, Cell['cause']>();
  /**
   * Each step's terminal output, collected from the step's start until all its reported results have been
   * verified or rejected.
   */
  private readonly printed = new Map<number, LabProgress>();
  /** The last command in each terminal, and its output, for runs on earlier simulator builds. */
  private readonly commands = new Map<string, { text: string; output: string; step: number }>();
  /**
   * The checks that have been true since the run began. They don't count as passed: "container web is gone"
   * proves nothing if the container never existed.
   */
  private readonly neverFailed = new Set<Check>();
  /** For each step, its first unmet goal when the student last had the step open. */
  private readonly unmet = new Map<number, string>();
  /** The steps whose entry in `unmet` is final. */
  private readonly observed = new Set<number>();
  /** Tells which step an error belongs to. It may be a guess, so no grade depends on it. */
  private readonly route: WorkByStep;
  private readonly nodes: ReadonlyMap<string, string>;
  private now = 0;
  /** In an exam, the time of the first fault that no task asked for. */
  private faultAt = Infinity;

  constructor(part: Part, submitted: SubmittedPart, run: SavedRun, replayer: Replayer) {
    this.part = part;
    this.submitted = submitted;
    this.run = run;
    this.replayer = replayer;
    this.nodes = terminalNodes(run);
    this.route = withLikelyReturns(submitted.steps);
    for (const step of part.counted) {
      const work = submitted.steps[step];
      if (work) this.addClaims(step, work);
    }
  }

  async replay(): Promise<void> {
    const { run, submitted } = this;
    const lines = new Map(submitted.lines);
    const returns = returnsIn(run);
    // Stop the replay just before each step starts, so that output printed at the start time counts toward the
    // new step.
    const starts = Object.values(submitted.steps)
      .flatMap(({ startedAt, returnedAt = [] }) => [startedAt, ...returnedAt])
      .map((at) => at - 1);
    const end = Math.min(run.until, (run.inputs.at(-1)?.at ?? 0) + TAIL * SECOND_US);
    const stops = [
      1,
      ...starts,
      ...returns.flatMap(({ at }) => [at - 1, at + ERROR_LOOK * SECOND_US]),
    ]
      .filter((at) => at > 0 && at < end)
      .concat(end)
      .sort((a, b) => b - a);
    returns.reverse();
    const doneAt = this.doneAt();
    // What follows a finished lab changes no grade, and steady traffic makes it costly to replay.
    while (this.now <= doneAt || this.claims.some(({ times }) => times.length > 0)) {
      const next = Math.min(stops.at(-1) ?? Infinity, ...this.claims.flatMap(({ times }) => times));
      if (next === Infinity) return;
      while (stops.at(-1)! <= next) stops.pop();
      await this.advance(next);
      await this.settleClaims();
      await this.noteFailing(end);
      while (returns.length > 0 && returns.at(-1)!.at <= next + 1) {
        const { id, terminal } = returns.pop()!;
        const text = lines.get(id) || (this.commands.get(terminal)?.text ?? '');
        this.commands.set(terminal, { text, output: '', step: stepAt(this.route, next) });
      }
    }
  }

  /** The grade of each graded step so far. The grades are final once `replay` has finished. */
  cells(restate: (step: number, answer: JudgedAnswer) => StudentAnswer): Cell[] {
    const { lab, counted } = this.part;
    return counted.map((index) => {
      const step = lab.steps[index]!;
      const work = this.submitted.steps[index];
      if (!work) return NO_CELL;
      const claims = this.claims.filter((claim) => claim.step === index);
      const lacks = shortfallsOf(step, work);
      const { failing: _, ...reported } = cellOf(step, work);
      const cell: Cell = {
        ...reported,
        ...this.verdict(index, claims, lacks),
        ...(lab.isExam && { misses: claims.filter(isWrongAnswer).length }),
        error: this.errors.get(index),
        cause: this.causes.get(index),
        at:
          lacks.length > 0
            ? this.endOf(index)
            : Math.max(work.startedAt, ...work.passedAt.map((time) => time ?? 0)),
      };
      const asked = step.parts.flatMap((part, i) =>
        part.kind === 'question' && !part.question.puzzle ? i : [],
      );
      if (asked.length === 0) return cell;
      const rest = this.verdict(
        index,
        claims.filter(({ answer = -1 }) => !asked.includes(answer)),
        lacks.filter(({ kind }) => kind !== 'question'),
      );
      const judged = asked.map((at) => this.judged(index, at));
      const answers = judged.flat().map((answer) => restate(index, answer));
      const quiz = { questions: asked.length, answers, rest };
      if (lab.isExam || !work.rejected) return { ...cell, quiz };
      // The page may have rejected an answer that is right under a corrected key.
      const isRight =
        asked.some((at) => work.rejected?.[at]) &&
        judged.every((attempts) => attempts.some((each) => each.isRight));
      const { state, failing } = isRight ? rest : cell;
      return { ...cell, state, failing, quiz: { ...quiz, hasAllAttempts: true } };
    });
  }

  private verdict(step: number, claims: readonly Claim[], [lack]: readonly Shortfall[]): Verdict {
    if (lack) {
      // With a guessed route, the last reason that the student saw is the better one.
      const isReplayed = lack.kind === 'goal' && this.route === this.submitted.steps;
      return { state: 'failed', failing: (isReplayed && this.unmet.get(step)) || lack.text };
    }
    if (this.setupTime(step) === undefined) return { state: 'unconfirmed', failing: NO_SETUP };
    if (this.part.lab.isExam && claims.some(isWrongAnswer))
      return { state: 'failed', failing: WRONG_ANSWER };
    if (claims.some(({ followsFault }) => followsFault))
      return { state: 'failed', failing: AFTER_FAULT };
    const refuted = claims.find(isRefuted);
    if (refuted) return { state: 'unconfirmed', failing: shortened(refuted.failing) };
    if (!claims.every(({ isConfirmed }) => isConfirmed)) return { state: 'ungraded' };
    return { state: this.submitted.steps[step]!.isAssisted ? 'assisted' : 'passed' };
  }

  /** The answers to the question at this index among the step's parts. */
  private judged(index: number, at: number): JudgedAnswer[] {
    const { lab } = this.part;
    const step = lab.steps[index]!;
    const work = this.submitted.steps[index]!;
    const { first, given } = work.answers[at] ?? {};
    const question = step.parts.slice(0, at).filter(({ kind }) => kind === 'question').length;
    const claim = this.claims.find((each) => each.step === index && each.answer === at);
    const attempts = lab.isExam
      ? [first].filter((each) => each !== undefined)
      : attemptsAt(work, at);
    return attempts.map((answer) => ({
      question,
      given: answer,
      isRight:
        isRightGiven(questionsOf(step)[question]!, answer) ||
        (isSameAnswer(answer, lab.isExam ? first : given) && claim?.isConfirmed === true),
      output: claim?.output,
    }));
  }

  /** The time at which the student completed the last graded step; Infinity if one is incomplete. */
  private doneAt(): number {
    const times = this.part.counted.flatMap((index) => {
      const work = this.submitted.steps[index];
      if (!work || !isComplete(this.part.lab.steps[index]!, work)) return Infinity;
      return [...work.passedAt, ...Object.values(work.answers).map(({ at }) => at)];
    });
    return times.reduce<number>((last, at) => Math.max(last, at ?? 0), 0);
  }

  private setupTime(step: number): number | undefined {
    const { lab } = this.part;
    const acts = [...lab.setup, ...lab.steps[step]!.setup];
    return setupTime(
      this.run,
      acts.filter((act) => !isProjectFile(lab, act)),
    );
  }

  private addClaims(index: number, { passedAt, answers }: StepWork): void {
    const { checks, parts }: LabStep = this.part.lab.steps[index]!;
    const earliest = (this.setupTime(index) ?? 0) + 1;
    const timesAround = (at: number, looks = LOOKS) =>
      looks.map((seconds) => Math.max(earliest, at + seconds * SECOND_US));
    for (const [i, check] of checks.entries()) {
      const at = passedAt[i];
      if (!check.script) this.neverFailed.add(check);
      if (typeof at !== 'number') continue;
      this.claims.push({
        step: index,
        times: timesAround(at, check.drill && DRILL_LOOKS),
        holds: () => this.passes(check, index),
        failing: inEnglish(() => goalOf(check)),
      });
    }
    for (const [i, part] of parts.entries()) {
      const { first, given: accepted, at = 0 } = answers[i] ?? {};
      const given = this.part.lab.isExam ? first : accepted;
      // Only answered questions are verified. Predictions are skipped, because they don't have to be correct.
      if (part.kind !== 'question' || given === undefined) continue;
      const { question } = part;
      if (isRightGiven(question, given)) continue;
      const claim: Claim = {
        step: index,
        answer: i,
        times: timesAround(at, question.asks ? LOOKS : [0]),
        failing: WRONG_ANSWER,
        holds: async () => {
          if (question.puzzle) return wins(question.puzzle, String(given));
          const output = question.asks && (await this.replayer.attempt(question.asks)).stdout;
          const isRight = isRightGiven(question, given, output);
          if (isRight || claim.output === undefined) claim.output = output && shortened(output);
          return isRight;
        },
      };
      this.claims.push(claim);
    }
  }

  private async passes(check: Check, step: number): Promise<boolean> {
    if (check.drill) {
      const sandbox = await this.replayer.sandbox();
      const verdict = await playDrill(check.drill, inSandbox(sandbox)).finally(() =>
        sandbox.close(),
      );
      return verdict.kind === 'passed';
    }
    if (isPlayed(check)) {
      const { screens } = this.replayer.view;
      const scripts = await playSurvivals([check], screens, () => this.replayer.sandbox());
      return check.evaluate({ screens, scripts, printed: {} }).done;
    }
    if (check.script)
      return (await this.replayer.attempt(await this.filled(check.script))).exitCode === 0;
    return !this.neverFailed.has(check) && this.evaluate(check, step).done;
  }

  /** Replaces a script's join token placeholder, as the guide does. */
  private async filled(script: LabScript) {
    const { screens } = this.replayer.view;
    const node = Object.values(screens).find(({ raft }) => raft?.role === 'leader')?.name;
    if (node === undefined) return script;
    const text = await withTokens(script.text, async (token) =>
      (await this.replayer.attempt({ node, text: tokenCommand(token) })).stdout.trim(),
    );
    return { ...script, text };
  }

  private commandsIn(step: number) {
    const { startedAt = 0 } = this.submitted.steps[step] ?? {};
    return this.replayer.traces?.filter((trace) => {
      const facts = commandFacts(trace);
      return isByLearner(facts) && facts.at >= startedAt;
    });
  }

  private evaluate(check: Check, step: number, scripts: ScriptResults = {}) {
    const printed = this.printed.get(step)?.printed ?? {};
    return check.evaluate({
      ...this.replayer.view,
      commands: this.commandsIn(step),
      printed,
      scripts,
    });
  }

  private async advance(to: number): Promise<void> {
    const { lab, counted } = this.part;
    const open = counted.filter((step) => {
      const isPending = this.claims.some((claim) => claim.step === step && claim.times.length > 0);
      return isPending && this.submitted.steps[step]!.startedAt <= to;
    });
    for (const [terminal, text] of await this.replayer.runTo(to)) {
      const node = this.nodes.get(terminal) ?? '';
      for (const step of open)
        this.printed.set(step, notePrinted(this.printed.get(step) ?? startLab(lab), node, text));
      const command = this.commands.get(terminal);
      if (command) command.output = (command.output + text).slice(-4000);
    }
    this.now = to;
    const view = { ...this.replayer.view, printed: {}, commands: [] };
    for (const check of this.neverFailed)
      if (!check.evaluate(view).done) this.neverFailed.delete(check);
    await this.noteErrors();
  }

  private async noteErrors(): Promise<void> {
    const { traces } = this.replayer;
    for (const facts of traces?.map(commandFacts) ?? []) {
      const failure = facts.isTyped ? failureOf(facts) : undefined;
      // A seek stops just before the events of its instant.
      const at = facts.endedAt === undefined ? this.now : facts.endedAt + 1;
      if (!failure) continue;
      const step = stepAt(this.route, facts.at);
      this.noteError(failure, step, at);
      // A grade never depends on an explanation.
      if (this.errors.has(step) && !this.causes.has(step))
        this.causes.set(step, await this.replayer.causeOf(facts.id).catch(() => undefined));
    }
    for (const { text, output, step } of traces ? [] : this.commands.values()) {
      const error = printedError(stripControls(output));
      if (error !== undefined) this.noteError({ text, error, status: undefined }, step);
    }
  }

  private noteError(failure: Failure, step: number, at = this.now): void {
    if (this.errors.has(step) || this.isIntended(failure, step)) return;
    const message = errorMessage(failure, this.part.lab.steps[step])!;
    this.errors.set(step, { command: shortened(failure.text), message, at });
  }

  /**
   * Whether a command's error is not the student's mistake: the step expects it, or "Do it for me" ran the
   * command. The previous step is checked too, because step start times are approximate.
   */
  private isIntended(failure: Failure, step: number): boolean {
    return [step - 1, step].some((index) => {
      const own = this.part.lab.steps[index];
      const isSolution = own?.solution.some(
        (line) => 'command' in line && line.command.text === failure.text,
      );
      return (isSolution && this.submitted.steps[index]?.isAssisted) || !errorMessage(failure, own);
    });
  }

  private noteFaults(): void {
    const { lab } = this.part;
    // The faults before the setup belong to the saved run that the lab starts from.
    const start = setupTime(this.run, lab.setup.slice(0, 1)) ?? 0;
    const added = addedFaults(lab, this.replayer.traces ?? []).filter((at) => at >= start);
    if (added.length === 0) return;
    const unasked = unaskedFaults(added, this.submitted.steps, faultStepsOf(lab));
    this.faultAt = Math.min(this.faultAt, ...unasked);
  }

  private async settleClaims(): Promise<void> {
    if (this.part.lab.isExam) this.noteFaults();
    for (const claim of this.claims) {
      const later = claim.times.filter((time) => time > this.now);
      if (later.length === claim.times.length) continue;
      claim.isConfirmed = await claim.holds();
      claim.followsFault =
        claim.isConfirmed && claim.answer === undefined && this.faultAt < this.now;
      claim.times = claim.isConfirmed ? [] : later;
    }
  }

  /** Records the first check of the student's current step that hasn't passed, and why it fails. */
  private async noteFailing(end: number): Promise<void> {
    const step = stepAt(this.submitted.steps, this.now);
    const { passedAt = [] } = this.submitted.steps[step] ?? {};
    const check = this.part.lab.steps[step]?.checks.find((_, i) => typeof passedAt[i] !== 'number');
    if (!check || this.observed.has(step)) return;
    // A script needs a copy of the cluster, so it runs only once, as the student leaves the step.
    const isLeaving = this.now >= Math.min(end, this.endOf(step) - 1);
    const scripts = check.script && isLeaving ? await this.observe(check.script, step) : {};
    this.unmet.set(step, failingText(check, this.evaluate(check, step, scripts)));
  }

  private async observe(script: LabScript, step: number): Promise<ScriptResults> {
    this.observed.add(step);
    const hasTried = this.commandsIn(step)?.map(commandFacts).some(isAttempt) ?? true;
    if (!hasTried || !this.part.counted.includes(step)) return {};
    const answer = await this.filled(script)
      .then((filled) => this.replayer.observe(filled))
      .catch(() => undefined);
    return answer ? { [scriptKey(script)]: scriptResult(answer) } : {};
  }

  private endOf(step: number): number {
    const entries = ({ startedAt, returnedAt = [] }: StepWork) => [startedAt, ...returnedAt];
    const last = Math.max(...entries(this.route[step]!));
    const others = Object.entries(this.route).flatMap(([index, work]) =>
      entries(work).filter((at) => at > last || (at === last && Number(index) > step)),
    );
    return Math.min(...others, this.run.until);
  }
}

/** Replays a student's moves. The protocols' code loads only for assignments with puzzles. */
async function wins(name: string, moves: string): Promise<boolean> {
  const { play, puzzleNamed } = await import('../../sim/experiments/puzzles/index.ts');
  const { isWon, error } = play(puzzleNamed(name)!, moves);
  return isWon && !error;
}

const isRefuted = ({ isConfirmed, times }: Claim) => !isConfirmed && times.length === 0;
const isWrongAnswer = (claim: Claim) => claim.answer !== undefined && isRefuted(claim);
