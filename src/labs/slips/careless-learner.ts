/** A simulated learner who makes slips, sees what the guide would show, and takes its advice. */
import { isLarge } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts } from '../../model/index.ts';
import type { Source } from '../../model/why/index.ts';
import type { LabView } from '../../sim/conditions/index.ts';
import { keysOfLine } from '../../sim/script/index.ts';
import { playAction } from '../../host/run/play-script.ts';
import { adviceOn, typedOf, type Advice } from '../advice/advise.ts';
import { fixFor } from '../advice/goal-fix.ts';
import { cardsOf, heldCommand, openCard, revealedParts } from '../progress/cards.ts';
import type { StageCluster } from '../effects/rehearse.ts';
import { blameOf, rehearsalFor, withChoices } from '../guide/index.ts';
import { guide, newAttempt, NEW_GUIDE, survey, troubleOf } from '../guide/index.ts';
import type { Difference, Guidance, Observation, Rehearsal } from '../guide/index.ts';
import { blameText, repairsFor, repairStep, runsBehind } from '../guide/telling.ts';
import { settingText, troubleText } from '../guide/telling.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import {
  isOpenEnded,
  shellName,
  textOf,
  type Check,
  type Lab,
  type LabShell,
  type LabStep,
} from '../lab/lab.ts';
import {
  answerPart,
  noteEntered,
  predictionState,
  type LabProgress,
} from '../progress/progress.ts';
import { scriptKey } from '../checks/script.ts';
import { Learner, type LabTerminal } from '../authoring/verify.ts';
import { typed, type Move } from './slips.ts';
import { statesOf } from './states.ts';

export interface ForkableCluster extends StageCluster {
  fork(): ForkableCluster;
  source(): Source;
  /** This cluster's copy of a terminal that was opened before the fork. */
  readonly adopt: (terminal: LabTerminal) => LabTerminal;
}

/** The circumstances under which a prediction got its verdict. */
export interface Verdict {
  readonly states: ReadonlyMap<string, string>;
  /** The lines that had been played in the step, and whether each succeeded. */
  readonly played: ReadonlyMap<Move, boolean>;
}

const WATCH_US = SECOND_US / 4;
const LARGE_WATCH_US = 5 * SECOND_US;
/** The time before a hasty Ctrl-C. */
const HASTE_US = SECOND_US / 2;

export class CarelessLearner extends Learner {
  readonly cluster: ForkableCluster;
  private readonly written: Rehearsal;
  /** By the prediction's index in the step. */
  verdicts = new Map<number, Verdict>();
  /** The guide's latest result for each of the step's lines. */
  results: Guidance['results'] = [];
  /** The first trouble or difference that the guide showed in this step. */
  alarm: string | undefined;
  /** The lines that took long enough to be interrupted. */
  readonly slow = new Set<Move>();
  /** Whether to watch during commands too, as the page does. That is slow, so forks don't. */
  watchesClosely = false;
  /** Whether the learner uses other settings on purpose, so that only a consequence is an alarm. */
  hasOwnSettings = false;
  /** The lab's rehearsal, with the nodes that the learner has chosen. */
  rehearsal: Rehearsal;
  /** Whether any of the step's text was shown, and then hidden again. */
  hasLostText = false;
  /** The steps in which the learner has chosen another node. */
  private choosing: readonly LabProgress[] = [];
  /** The step's moves so far, each with the ID of the last command before it. */
  private history: readonly (readonly [Move, number])[] = [];
  private mostShown = 0;
  private played = new Map<Move, boolean>();
  private state = NEW_GUIDE;
  private survey: Observation['survey'];
  private editedAt = -1;
  private isTouched = false;
  private isRepaired = false;
  /** Whether a wait has timed out since the last command. More waiting wouldn't help then. */
  private hasWaitedInVain = false;

  constructor(lab: Lab, cluster: ForkableCluster, written: Rehearsal) {
    super(lab, cluster);
    this.cluster = cluster;
    this.written = written;
    this.rehearsal = rehearsalFor(lab, written);
  }

  get step(): LabStep {
    return this.lab.steps[this.progress.step]!;
  }

  get unmet(): Check[] {
    return this.step.checks.filter((_, i) => !this.progress.results[i]!.done);
  }

  get shownParts(): number {
    return revealedParts(this.step, this.progress);
  }

  get trouble() {
    return troubleOf(this.state);
  }

  /** The command that the guide offers to undo. */
  get blame() {
    return blameOf(this.state, this.trouble);
  }

  /** The guide's sentence about the trouble. */
  get troubleText(): string | undefined {
    const { trouble, blame } = this;
    return (
      trouble &&
      (blame ? blameText(blame, trouble, this.view()) : troubleText(trouble, this.view()))
    );
  }

  /** The moves that remain after undoing the blamed command. */
  get movesBeforeBlame(): Move[] {
    const at = this.history.findLastIndex(([, last]) => last < this.blame!.id);
    return this.history.slice(0, Math.max(0, at)).map(([move]) => move);
  }

  get differences(): readonly Difference[] {
    return this.state.differences;
  }

  get consequence() {
    return this.state.consequence;
  }

  get departure() {
    return this.state.departure;
  }

  /** The commands that **Compare both runs** plays for a difference. */
  comparedRuns(difference: Difference) {
    return runsBehind(difference, this.state, this.situation());
  }

  /** Whether the guide takes what the learner did for the command at this index in the step. */
  isSameAt(part: number): boolean {
    return this.differences.length === 0 && this.progress.runs?.[part]?.basis === 'effect';
  }

  /** The state of the prediction at this index in the step. */
  prediction(at: number) {
    return predictionState(this.step, this.progress, at, this.cluster.now);
  }

  /** The goals that were met, and are false now. */
  get lapsed(): Check[] {
    return this.step.checks.filter((_, i) => this.progress.results[i]!.hasLapsed);
  }

  /** What keeps the step's last card from opening, if anything does. */
  get hold(): string | undefined {
    const { lab, step, progress } = this;
    const open = openCard(step, progress);
    if (open === cardsOf(step).length - 1) return undefined;
    const text = heldCommand(lab, progress)?.text.replace(/\s*\\?\n\s*/g, ' ');
    // untranslated: for lab authors
    return `card ${open + 1} is ${progress.cards?.hold}${text ? ` at "${text}"` : ''}`;
  }

  /** What the adviser says about the latest command. */
  async advice(): Promise<Advice | undefined> {
    const source = this.cluster.source();
    const last = source.commands!.findLast(({ isTyped, within }) => isTyped && !within);
    const situation = this.situation();
    return last && adviceOn({ source, last: typedOf(last), situation });
  }

  /** The fix that comes with a piece of advice. */
  fix(advice: Advice) {
    return fixFor({ sandbox: () => this.cluster.sandbox!() }, advice, this.situation());
  }

  fork(): CarelessLearner {
    const cluster = this.cluster.fork();
    const copy = new CarelessLearner(this.lab, cluster, this.written);
    const { state, editedAt, isTouched, rehearsal, choosing, history, mostShown } = this;
    const own = { state, editedAt, isTouched, rehearsal, choosing, history, mostShown };
    return Object.assign(copy.takeOver(this, cluster.adopt), own);
  }

  /** Opens the current step, and answers its questions. Resolves to false if its setup fails. */
  async open(): Promise<boolean> {
    const { step } = this;
    this.readTerminals();
    this.progress = { ...this.progress, printed: {} };
    this.verdicts = new Map();
    this.played = new Map();
    this.failures = [];
    this.state = newAttempt(this.state, this.progress.step);
    this.alarm = undefined;
    this.history = [];
    this.mostShown = 0;
    this.isTouched = false;
    this.isRepaired = false;
    this.hasWaitedInVain = false;
    await this.setUp(step);
    for (const [i, part] of step.parts.entries())
      if ('question' in part) this.progress = answerPart(this.progress, i);
    await this.inspect();
    return this.failures.length === 0;
  }

  /** Plays every move, whatever the earlier ones printed. */
  async follow(moves: readonly Move[], takesAdvice = false): Promise<void> {
    this.isTouched = true;
    for (const move of moves) {
      const start = this.cluster.now;
      this.history = [...this.history, [move, this.cluster.commands?.().at(-1)?.id ?? 0]];
      await this.move(move);
      if (this.cluster.now - start > HASTE_US) this.slow.add(move);
      const wasOk = this.played.get(move) === true;
      // A look for advice may bring a verdict, which must count this move as played.
      this.played.set(move, true);
      const isOk =
        move.kind !== 'command' ||
        !this.hasFailed() ||
        this.isNeedless() ||
        (takesAdvice && (await this.takeAdvice()));
      this.played.set(move, isOk || wasOk);
      if (this.awaitsVerdict() || this.step.assumes) await this.inspect();
      else await this.look(false);
    }
  }

  /** Whether the latest command ended with an error. */
  hasFailed(): boolean {
    const last = this.cluster.commands?.().at(-1);
    return Boolean(last && commandFacts(last).status);
  }

  /** Whether the latest command was refused only because a repair had already made its object. */
  private isNeedless(): boolean {
    const { apiErrors } = commandFacts(this.cluster.commands!().at(-1)!);
    return this.isRepaired && this.differences.length === 0 && apiErrors.at(-1)?.status === 409;
  }

  /** Waits for the goals and the verdicts. Resolves to whether the goals are met. */
  async finish(): Promise<boolean> {
    const end = this.cluster.now + (this.hasWaitedInVain ? 0 : this.patienceUs);
    for (let pause = SECOND_US; ; pause *= 2) {
      await this.wait(Math.min(pause, end - this.cluster.now));
      await this.look(true);
      if (this.areOnlyDrillsLeft() && (await this.runDrills())) return false;
      const isOver = this.unmet.length === 0 && !this.awaitsVerdict();
      if (isOver || this.trouble || this.cluster.now >= end) return this.unmet.length === 0;
    }
  }

  /** Removes the containers that an unmet goal lists as left over. */
  async tidy(): Promise<void> {
    for (const [i, { reason }] of this.progress.results.entries()) {
      if (reason?.kind !== 'containers-left') continue;
      const [node] = this.step.checks[i]!.statement!.values;
      await this.follow([typed(node!, `docker rm -f ${reason.names.join(' ')}`)]);
    }
  }

  /** Clicks Repair. Resolves to true if that took a replay, which leads back to the run without slips. */
  async repair(): Promise<boolean> {
    let isRewound = false;
    await repairStep({
      inspect: async () => {
        if (isRewound) return { trouble: undefined, repairs: [] };
        await this.inspect();
        const trouble = this.trouble ?? this.differences[0];
        return { trouble, repairs: repairsFor(this.state, this.view(), true) };
      },
      apply: async (repair) => {
        if (repair.kind === 'commands') for (const line of repair.lines) await this.move(line);
        else isRewound = true;
      },
      wait: (us) => this.wait(isRewound ? 0 : us),
    });
    this.isRepaired = true;
    return isRewound;
  }

  /** Consults the guide, and runs every script that it asks for. */
  async inspect(): Promise<void> {
    const scripts: Record<string, number> = {};
    for (const { script } of (await this.consult()).rechecks) {
      const { exitCode } = await this.tryScript(script!);
      if (exitCode !== undefined) scripts[scriptKey(script!)] = exitCode;
    }
    await this.consult({ ...scripts, ...(this.isTouched && (await this.runScripts())) });
  }

  override async look(withScripts: boolean): Promise<void> {
    await this.consult(withScripts ? await this.runScripts() : {});
  }

  private async consult(scripts: LabView['scripts'] = {}): Promise<Guidance> {
    this.readTerminals();
    const { cluster, editedAt, isTouched } = this;
    const situation = this.situation();
    const view = { ...situation.view, scripts };
    const seen = { ...situation, view, now: cluster.now, editedAt, isTouched, survey: this.survey };
    const guidance = guide(this.state, seen);
    const { reads, stamp } = guidance;
    [this.state, this.progress, this.results] = [
      guidance.state,
      guidance.progress,
      guidance.results,
    ];
    if (this.progress.choice !== seen.progress.choice) {
      this.choosing = [...this.choosing, this.progress];
      this.lab = withChoices(this.lab, this.choosing);
      this.rehearsal = rehearsalFor(this.lab, this.written);
      return this.consult(scripts);
    }
    this.hasLostText ||= this.shownParts < this.mostShown;
    this.mostShown = this.shownParts;
    if (reads.length > 0) {
      this.survey = { stamp, objects: await survey(reads, view, cluster.look) };
      return this.consult(scripts);
    }
    const [difference] = this.hasOwnSettings && !this.consequence ? [] : this.differences;
    // untranslated: for lab authors
    this.alarm ??= this.trouble
      ? troubleText(this.trouble, view)
      : difference &&
        `${settingText(difference, 'own')} instead of ${settingText(difference, 'lab')}`;
    for (const [at, outcome] of Object.entries(this.progress.outcomes ?? {})) {
      if (outcome !== 'known' || this.verdicts.has(Number(at))) continue;
      this.verdicts.set(Number(at), { states: statesOf(view), played: new Map(this.played) });
    }
    return guidance;
  }

  async move(move: Move): Promise<void> {
    if (move.kind === 'step') return;
    if (move.kind === 'wait') {
      this.hasWaitedInVain ||= (await playAction(move, this.driver)) !== undefined;
      return;
    }
    if (move.kind !== 'pause') this.hasWaitedInVain = false;
    if (move.kind === 'write') {
      // A repair may write an earlier step's file.
      const step = this.lab.steps.find(({ solution }) => solution.includes(move));
      await this.playLine(step!, move);
      this.editedAt = Math.max(this.cluster.now, this.editedAt + 1);
      return;
    }
    const line = move.kind === 'interrupt' ? move.line : move;
    if (line.kind !== 'command') return void (await playAction(line, this.driver));
    const { node, text } = line.command;
    const entered = { node, lines: text.replaceAll('\n', ' '), at: this.cluster.now };
    this.progress = noteEntered(this.step, this.progress, entered);
    const hasty: typeof this.driver = {
      ...this.driver,
      type: (effect) => this.type(effect.shell, keysOfLine(effect.text), HASTE_US),
    };
    const failure = await playAction(line, move.kind === 'interrupt' ? hasty : this.driver);
    if (failure?.kind === 'type') await this.interrupt(failure.shell);
  }

  protected override async pass(isSo: () => boolean, forUs: number, everyUs = 0) {
    if (!this.watchesClosely || !this.isTouched) return super.pass(isSo, forUs, everyUs);
    const { cluster } = this;
    const intervalUs = isLarge(cluster.nodes.length) ? LARGE_WATCH_US : WATCH_US;
    for (const end = cluster.now + forUs; cluster.now < end; await this.consult())
      if (await super.pass(isSo, Math.min(intervalUs, end - cluster.now), everyUs)) return true;
    return isSo();
  }

  /** Runs the adviser's fix if the engine refused a command. Resolves to whether there was one. */
  private async takeAdvice(): Promise<boolean> {
    const { apiErrors } = commandFacts(this.cluster.commands!().at(-1)!);
    if (apiErrors.length === 0) return false;
    await this.look(false);
    const advice = this.trouble ? undefined : await this.advice();
    const fix = advice && (await this.fix(advice));
    if (!fix?.isForStep) return false;
    // A fix may repeat a line that failed before, which then counts as played.
    const lineOf = (text: string) =>
      this.step.solution.find((line) => isSameCommand(textOf(line), text));
    for (const { node, command } of fix.commands) {
      const line = lineOf(command);
      await this.follow([
        line?.kind === 'command' && line.command.node === node ? line : typed(node, command),
      ]);
    }
    return true;
  }

  private async interrupt(shell: LabShell): Promise<void> {
    // Goals can pass while a command is in the foreground, and some need a second look.
    await this.look(true);
    await this.look(false);
    // If the program ignores Ctrl-C, the learner opens another terminal.
    if (!(await this.type(shell, '\x03', this.patienceUs))) this.terminals.delete(shellName(shell));
  }

  private awaitsVerdict(): boolean {
    return this.step.parts.some(({ kind }, i) => kind === 'prediction' && !this.verdicts.has(i));
  }

  situation() {
    const { lab, rehearsal, progress } = this;
    return { lab, rehearsal: isOpenEnded(lab) ? [] : rehearsal, progress, view: this.view() };
  }
}
