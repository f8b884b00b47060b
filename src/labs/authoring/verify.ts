/**
 * Lab verification. Types the solution into terminals line by line, waiting for the prompt as a person would,
 * and verifies that each check fails before its step and passes after it. The caller provides the cluster.
 * Untranslated: its messages are for lab authors.
 */
import type { CommandTrace, NodeScreen, RequestReport } from '../../api/index.ts';
import type { ClusterReport, Sandbox } from '../../host/index.ts';
import { commandFacts } from '../../model/index.ts';
import { DrillSeries, inSandbox, resultOf } from '../checks/drills.ts';
import { playSurvivals } from '../checks/survival-runs.ts';
import { clickAnswers } from '../lab/click-answers.ts';
import { hasDrills, isPlayed, fileOf, isIncident, shellName } from '../lab/lab.ts';
import type {
  Check,
  Lab,
  LabAct,
  LabCommand,
  LabScript,
  LabShell,
  LabStep,
  SolutionLine,
} from '../lab/lab.ts';
import { hasObject } from '../lab/objects.ts';
import { isNested, promptIn } from '../lab/place.ts';
import * as way from '../progress/progress.ts';
import { drillText, reasonText } from '../translation/check-words.ts';
import { scriptCommand, scriptKey, scriptResult, type ScriptAnswer } from '../checks/script.ts';
import {
  answerWith,
  failureText,
  playAction,
  seatAt,
  TIMING,
  typeAndWait,
  withTokens,
  type ScriptDriver,
} from '../../host/run/play-script.ts';
import { leaderOf, parseCondition, type LabView, type Reason } from '../../sim/conditions/index.ts';
import type { CheckResult } from '../../sim/conditions/view.ts';
import { keysOfLine, stripControls, tokenCommand } from '../../sim/script/index.ts';
import type { Action, Setup, Token } from '../../sim/script/index.ts';

/** A cluster, on this thread or in a worker, whose virtual time advances only through this interface. */
export interface LabCluster {
  readonly now: number;
  readonly nodes: readonly string[];
  runFor(us: number): Soon<void>;
  runUntil(condition: () => boolean, limitUs: number): Soon<boolean>;
  openTerminal(node: string, cols: number, rows: number): LabTerminal;
  type(terminal: LabTerminal, data: string): void;
  exec(node: string, command: string): Soon<LabAnswer>;
  /** Runs a command in a copy of the cluster, so that it has no side effects. */
  attempt(node: string, command: string, timeoutUs: number): Soon<LabAnswer>;
  sandbox?(): Soon<Sandbox>;
  writeFile(node: string, path: string, text: string): Soon<void>;
  chaos(line: string): Soon<{ readonly text: string; readonly exitCode: number }>;
  screen(node: string): NodeScreen;
  /** Returns the request statistics of `chaos traffic`. */
  requests?(): RequestReport | undefined;
  commands?(): readonly CommandTrace[];
  faults?(): Pick<ClusterReport, 'nodes' | 'links'>;
  /** True for real nodes, whose commands don't report their connections. */
  readonly hidesRequests?: boolean;
}
type Soon<T> = T | Promise<T>;
export interface LabTerminal {
  readonly text: string;
  readonly closed: boolean;
}
type LabAnswer = ScriptAnswer & { readonly stderr: string };

export interface StepResult {
  readonly title: string;
  /** Number of checks that failed before the step and passed after it. */
  readonly proved: number;
  readonly failures: readonly VerifyFailure[];
  readonly rejection?: string | undefined;
}
export interface VerifyFailure {
  /** Line number in the lab's text. */
  readonly line: number;
  readonly text: string;
  /** The most recent terminal output, included when it may help explain the failure. */
  readonly shown: string;
}

const SECOND = 1_000_000;
const LOOK_US = SECOND / 4;
/** The polling interval for `evidence` scripts and an incident's checks. Both test for a state that persists. */
const SLOW_LOOK_US = 4 * SECOND;
/** The delays between repeated runs of a step's checks, which must keep failing after a wrong solution. */
const REJECT_PAUSES_US = [SECOND, 9 * SECOND, 20 * SECOND];
const SCRIPT_US = 20 * SECOND;
const COLUMNS = 200;
const ROWS = 40;
const LINES_SHOWN = 4;

/**
 * Yields each step as it is verified. Stops at the first failure, since later steps build on it. `onLook` gets the
 * progress each time the checks are evaluated.
 */
export async function* verifyLab(
  lab: Lab,
  machines: LabCluster,
  onLook?: (progress: way.LabProgress) => void,
): AsyncGenerator<StepResult> {
  const learner = new Learner(lab, machines, onLook);
  await learner.begin();
  for (const step of lab.steps) {
    const failures = await learner.playStep(step);
    yield { title: step.title, proved: step.checks.length, failures, rejection: learner.rejection };
    if (failures.length > 0) return;
    learner.next();
  }
}

/** What a store did and in which trial, or why it can't be tested. The terminal shows neither. */
function storeReport(result: CheckResult): string | undefined {
  const { reason } = result;
  const trial = reason?.kind === 'store-failed' ? reason.trial : undefined;
  return reason && [reasonText(result), trial].filter(Boolean).join('\n');
}

/** A condition that must be true at some point during a step, such as that a highlighted object exists. */
interface Expectation {
  readonly line: number;
  readonly failure: string;
  holds(view: LabView): boolean;
}

function expectationsOf({ show, parts, line }: LabStep): Expectation[] {
  const objects = (show?.highlight ?? []).map((object) => ({
    line: show!.line,
    failure: `${object} is highlighted, but doesn't exist during this step`,
    holds: (view: LabView) => hasObject(view, object) !== false,
  }));
  const expected = parts.flatMap((part) => ('question' in part && part.question.expect) || []);
  return [
    ...objects,
    ...(show?.goals ?? [])
      .filter(({ script }) => !script)
      .map((goal) => ({
        line: show!.line,
        failure: `the picture shows the goal "${goal.sentence}", which the solution never reaches`,
        holds: (view: LabView) => goal.evaluate(view).done,
      })),
    ...expected.map((check) => ({
      line: check.line ?? line,
      failure: `the prediction expects "${check.sentence}", which never happens`,
      holds: (view: LabView) => check.evaluate(view).done,
    })),
  ];
}

/** Simulates a learner who works through a lab by typing into the cluster's terminals. */
export class Learner {
  protected lab: Lab;
  protected readonly machines: LabCluster;
  private readonly onLook: ((progress: way.LabProgress) => void) | undefined;
  /** Timeout for a command to finish, and for a check to pass. */
  patienceUs = TIMING.patienceUs;
  /** Open terminals, keyed by shell name. */
  protected readonly terminals = new Map<string, { node: string; terminal: LabTerminal }>();
  protected readonly seen = new Map<string, number>();
  progress: way.LabProgress;
  /** Faults scheduled by the lab. */
  protected faults: { readonly at: number; readonly line: string }[] = [];
  protected failures: VerifyFailure[] = [];
  /** What the drill saw that rejected a wrong solution. */
  rejection: string | undefined;
  private readonly survivals = {};
  private unproven: Expectation[] = [];
  /** The ID of the last command before this step. */
  protected lastCommand = 0;
  private lastShell: LabShell | undefined;

  constructor(lab: Lab, machines: LabCluster, onLook?: (progress: way.LabProgress) => void) {
    this.lab = lab;
    this.machines = machines;
    this.onLook = onLook;
    this.progress = way.startLab(lab);
  }

  /** Resolves to the failures of the lab's setup. */
  async begin(): Promise<readonly VerifyFailure[]> {
    await this.machines.runFor(SECOND);
    for (const node of this.machines.nodes) this.terminalOf({ node });
    await this.wait(SECOND);
    await this.prepare(this.lab.setup, 1);
    return this.failures;
  }

  async playStep(step: LabStep): Promise<readonly VerifyFailure[]> {
    await this.setUp(step);
    await this.verifyStart(step);
    for (const line of step.solution) {
      if (this.failures.length > 0) break;
      await this.playLine(step, line);
      await this.look(false);
    }
    if (this.failures.length === 0)
      await (step.mustFail ? this.expectRejection(step) : this.verifyEnd(step));
    return this.failures;
  }

  /** Goes on from where another learner is, in a copy of its cluster. `adopt` finds a terminal's copy. */
  takeOver(from: Learner, adopt: (terminal: LabTerminal) => LabTerminal): this {
    for (const [name, { node, terminal }] of from.terminals)
      this.terminals.set(name, { node, terminal: adopt(terminal) });
    for (const [name, length] of from.seen) this.seen.set(name, length);
    this.progress = from.progress;
    this.lastCommand = from.lastCommand;
    this.patienceUs = from.patienceUs;
    this.faults = [...from.faults];
    return this;
  }

  next(): void {
    this.progress = way.nextStep(this.lab, this.progress);
    this.lastShell = undefined;
  }

  protected async playLine(step: LabStep, line: SolutionLine): Promise<void> {
    if (line.kind === 'write') {
      const { node, path, text } = fileOf(step, line)!;
      await this.machines.writeFile(node, path, text);
    } else if (line.kind === 'command' && this.lacksPrompt(line.command))
      this.fail(step.line, `no container's prompt is open for: ${line.command.text}`);
    else if (line.kind !== 'step') await this.play(line, step.line);
  }

  private lacksPrompt(command: LabCommand): boolean {
    if (!isNested(command)) return false;
    const seat = seatAt(this.machines, this.terminalOf(command));
    return promptIn({ ...seat, node: command.node }) === 'node';
  }

  protected async setUp(step: LabStep): Promise<void> {
    this.lastCommand = Math.max(0, ...(this.machines.commands?.() ?? []).map(({ id }) => id));
    await this.prepare(step.setup, step.line);
  }

  /** Runs the lab's automatic setup actions. */
  private async prepare(acts: readonly LabAct[], line: number): Promise<void> {
    const { machines } = this;
    for (const act of acts) {
      if (act.kind === 'chaos') {
        this.faults.push({ at: machines.now + act.after * SECOND, line: act.line });
      } else if (act.kind === 'script') await this.play(act, line);
      else if (machines.nodes.includes(act.file.node))
        await machines.writeFile(act.file.node, act.file.path, act.file.text);
      else this.fail(line, failureText({ kind: 'no-node', node: act.file.node }));
    }
    await this.wait(LOOK_US);
  }

  /** Verifies that the step's evidence is there, and that none of its goals is met yet. */
  protected async verifyStart(step: LabStep): Promise<void> {
    for (const check of step.evidence ?? []) await this.findEvidence(check);
    this.unproven = expectationsOf(step);
    await this.look(true);
    for (const [i, { sentence, store, line = step.line }] of step.checks.entries()) {
      // In the page, the goal of finding a failure waits for Break it.
      if (this.progress.results[i]?.done && !store?.expectsFailure)
        this.fail(line, `"${sentence}" already passes at the start of this step`);
    }
  }

  private async findEvidence(check: Check): Promise<void> {
    const { script, sentence, line = 1 } = check;
    const end = this.machines.now + SCRIPT_US;
    while (this.failures.length === 0) {
      const answer = script && (await this.tryScript(script));
      if (answer ? answer.exitCode === 0 : check.evaluate(this.view()).done) return;
      if (this.machines.now < end) await this.wait(SLOW_LOOK_US);
      else this.fail(line, `the evidence is missing: ${sentence}`, answer?.stderr.trimEnd());
    }
  }

  /** Whether the step's goals are met, apart from any drills. */
  protected areOnlyDrillsLeft(): boolean {
    const { step, results } = this.progress;
    return this.lab.steps[step]!.checks.every(({ drill }, i) => drill ?? results[i]!.done);
  }

  /** Runs the step's open drills, or only the one with this title. Resolves to the first that doesn't pass. */
  protected async runDrills(title?: string) {
    const step = this.lab.steps[this.progress.step]!;
    const open = step.checks.filter(
      ({ drill, sentence }, i) =>
        drill && !this.progress.results[i]!.done && sentence === (title ?? sentence),
    );
    if (open.length === 0) return undefined;
    const sandbox = await this.machines.sandbox?.();
    const series = new DrillSeries(
      sandbox ? inSandbox(sandbox) : () => Promise.resolve(undefined),
      open.map(({ drill }) => drill!),
    );
    try {
      for (const check of open) {
        const verdict = await series.play(check.drill!);
        const results = this.progress.results.with(step.checks.indexOf(check), resultOf(verdict));
        this.progress = { ...this.progress, results };
        this.onLook?.(this.progress);
        if (verdict.kind !== 'passed') return { check, verdict };
      }
    } finally {
      await sandbox?.close();
    }
    return undefined;
  }

  private async expectDrillToFail({ line, rejectedBy }: LabStep): Promise<void> {
    const { check, verdict } = (await this.runDrills(rejectedBy)) ?? {};
    if (!verdict)
      this.fail(
        line,
        `${rejectedBy ? 'the drill passes' : 'the drills pass'}, but should reject this`,
      );
    else if (verdict.kind === 'unknown')
      this.fail(check!.line!, `"${check!.sentence}" has no verdict`, drillText(verdict));
    else this.rejection = drillText(verdict);
  }

  private async expectRejection(step: LabStep): Promise<void> {
    const { line } = step;
    for (const pause of REJECT_PAUSES_US) {
      await this.wait(pause);
      await this.look(true);
      if (!step.rejectedBy && !this.areOnlyDrillsLeft()) continue;
      if (hasDrills(step)) return this.expectDrillToFail(step);
      return this.fail(line, 'the checks pass, but should reject this');
    }
  }

  private async play(action: Action | Setup, line: number): Promise<void> {
    const failure = await playAction(action, this.driver);
    if (failure)
      this.fail(
        line,
        failureText(failure),
        failure.kind === 'exec' ? failure.answer.text : undefined,
      );
  }

  protected readonly driver: ScriptDriver = {
    now: () => this.machines.now,
    nodes: () => this.machines.nodes,
    leader: () => answerWith(leaderOf(this.view().screens)?.name),
    token: async ({ token }) => answerWith(await this.token(token)),
    type: async ({ shell, text, typed }) => {
      const isMoment = typed === 'moment';
      return (await this.type(shell, keysOfLine(text), isMoment ? 0 : this.patienceUs)) || isMoment;
    },
    press: async ({ shell, key }) => this.machines.type(await this.enter(shell), key),
    exec: async ({ node, text, isProbe }) => {
      const command = scriptCommand(text);
      const { exitCode, stderr } = await (isProbe
        ? this.machines.attempt(node, command, SCRIPT_US)
        : this.machines.exec(node, command));
      return { isOk: exitCode === 0, exitCode, text: stderr.trimEnd() };
    },
    chaos: async ({ line }) => {
      const { exitCode, text } = await this.machines.chaos(line);
      return { isOk: exitCode === 0, text };
    },
    sleep: ({ us }) => this.wait(us),
    until: ({ sentence }) => {
      const evaluate = parseCondition(sentence)!;
      const holds = () => {
        this.readTerminals();
        return evaluate(this.view()).done;
      };
      return this.pass(holds, this.patienceUs, LOOK_US);
    },
  };

  /** Resolves to whether a prompt follows in time. */
  protected async type(shell: LabShell, keys: string, limitUs: number): Promise<boolean> {
    return this.typeIn(await this.enter(shell), keys, limitUs);
  }

  private async enter(shell: LabShell): Promise<LabTerminal> {
    const terminal = this.terminalOf(shell);
    // Wait for a new shell's first prompt, so that it isn't mistaken for the end of the first command.
    if (shell.slot !== undefined && terminal.text === '')
      await this.typeIn(terminal, '', this.patienceUs);
    this.lastShell = shell;
    return terminal;
  }

  private typeIn(terminal: LabTerminal, keys: string, limitUs: number): Promise<boolean> {
    return typeAndWait(seatAt(this.machines, terminal), keys, {
      now: () => this.machines.now,
      until: (holds) => this.pass(holds, limitUs),
    });
  }

  /**
   * Waits until all of the step's checks pass, as a learner would, and reports those that still fail at the
   * timeout.
   */
  protected async verifyEnd(step: LabStep): Promise<void> {
    const end = this.machines.now + this.patienceUs;
    const isDone = () => this.unproven.length === 0 && this.areOnlyDrillsLeft();
    for (;;) {
      await this.look(true);
      if (isDone() || this.machines.now >= end) break;
      await this.wait(isIncident(this.lab) ? SLOW_LOOK_US : LOOK_US);
    }
    const { check, verdict } = (this.areOnlyDrillsLeft() && (await this.runDrills())) || {};
    if (verdict)
      this.fail(check!.line!, `the drill "${check!.sentence}" doesn't pass`, drillText(verdict));
    for (const [i, { sentence, store, drill, line = step.line }] of step.checks.entries()) {
      const result = this.progress.results[i]!;
      if (result.done || drill) continue;
      const shown = store && storeReport(result);
      this.fail(line, `"${sentence}" still fails after the solution has run`, shown);
    }
    for (const { line, failure } of this.unproven) this.fail(line, failure);
    await this.askQuestions(step);
  }

  /**
   * Verifies the step's questions whose correct answer is the output of a command: each such command must now
   * succeed and print something.
   */
  private async askQuestions({ parts, line }: LabStep): Promise<void> {
    for (const part of parts) {
      const click = 'question' in part ? part.question.click : undefined;
      const isKnowable = click && !(click.kind === 'request' && this.machines.hidesRequests);
      if (isKnowable && clickAnswers(click, this.view()).length === 0)
        this.fail(line, 'the run has no answer for the click line of this step');
      const asks = 'question' in part ? part.question.asks : undefined;
      if (!asks) continue;
      const told = await this.machines.attempt(asks.node, scriptCommand(asks.text), SCRIPT_US);
      if (told.exitCode === 0 && told.stdout.trim() !== '') continue;
      this.fail(
        line,
        `the answer command failed or printed nothing: ${asks.node}$ ${asks.text}`,
        told.stderr.trimEnd(),
      );
    }
  }

  /**
   * Evaluates the lab step's checks against the cluster and the terminal output, as the lab panel on the page
   * does.
   */
  protected async look(withScripts: boolean): Promise<void> {
    this.readTerminals();
    const view = this.view();
    const { screens, requests, commands } = view;
    const scripts = (withScripts && (await this.runScripts())) || {};
    this.unproven = this.unproven.filter((each) => !each.holds({ ...view, scripts }));
    this.progress = way.evaluateStep(this.lab, this.progress, screens, scripts, requests, commands);
    this.onLook?.(this.progress);
  }

  protected async runScripts(): Promise<LabView['scripts']> {
    const codes: Record<string, number | Reason> = {};
    const { step, results } = this.progress;
    for (const [i, { script }] of this.lab.steps[step]!.checks.entries()) {
      if (!script || results[i]?.done || !this.machines.nodes.includes(script.node)) continue;
      codes[scriptKey(script)] = scriptResult(await this.tryScript(script));
    }
    const open = this.lab.steps[step]!.checks.filter((c, i) => isPlayed(c) && !results[i]?.done);
    if (open.length === 0) return codes;
    await playSurvivals(open, this.view().screens, () => this.machines.sandbox?.(), this.survivals);
    return { ...codes, ...this.survivals };
  }

  view() {
    const { machines, progress } = this;
    const screens = Object.fromEntries(machines.nodes.map((n) => [n, machines.screen(n)]));
    const commands = machines
      .commands?.()
      .filter((trace) => trace.id > this.lastCommand && way.isByLearner(commandFacts(trace)));
    const requests = machines.requests?.();
    return { screens, commands, printed: progress.printed, requests, ...machines.faults?.() };
  }

  async wait(us: number): Promise<void> {
    await this.pass(() => false, us);
  }

  /** Advances time until a condition holds, injecting faults when they are due. */
  protected async pass(isSo: () => boolean, forUs: number, everyUs = 0): Promise<boolean> {
    const { machines } = this;
    const end = machines.now + forUs;
    while (machines.now < end) {
      const due = this.faults.filter(({ at }) => at <= machines.now);
      this.faults = this.faults.filter((fault) => !due.includes(fault));
      for (const { line } of due) {
        const { exitCode, text } = await machines.chaos(line);
        if (exitCode !== 0) this.fail(1, `chaos ${line}: ${text.trim()}`);
      }
      const next = Math.min(end, ...this.faults.map(({ at }) => at));
      if (everyUs > 0) {
        if (isSo()) return true;
        await machines.runFor(Math.min(everyUs, next - machines.now));
      } else if (await machines.runUntil(isSo, next - machines.now)) return true;
    }
    return isSo();
  }

  private terminalOf(shell: LabShell): LabTerminal {
    const name = shellName(shell);
    let { terminal } = this.terminals.get(name) ?? {};
    if (!terminal || terminal.closed) {
      terminal = this.machines.openTerminal(shell.node, COLUMNS, ROWS);
      this.terminals.set(name, { node: shell.node, terminal });
      this.seen.delete(name);
    }
    return terminal;
  }

  protected readTerminals(): void {
    for (const [name, { node, terminal }] of this.terminals) {
      const from = this.seen.get(name) ?? 0;
      if (terminal.text.length === from) continue;
      this.progress = way.notePrinted(this.progress, node, terminal.text.slice(from));
      this.seen.set(name, terminal.text.length);
    }
  }

  protected async tryScript({ node, text }: LabScript): Promise<LabAnswer> {
    const filled = await withTokens(text, (token) => this.token(token));
    return this.machines.attempt(node, scriptCommand(filled), SCRIPT_US);
  }

  private async token(token: Token): Promise<string | undefined> {
    for (const node of this.machines.nodes) {
      if (!this.machines.screen(node).cluster) continue;
      const told = await this.machines.exec(node, tokenCommand(token));
      if (told.exitCode === 0) return told.stdout.trim();
    }
    return undefined;
  }

  private fail(line: number, text: string, shown?: string): void {
    const all = this.lastShell === undefined ? '' : this.terminalOf(this.lastShell).text;
    const lines = stripControls(all)
      .split(/[\r\n]+/)
      .slice(-LINES_SHOWN - 1);
    this.failures.push({ line, text, shown: shown ?? lines.join('\n').trim() });
  }
}
