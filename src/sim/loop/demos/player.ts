/**
 * The script driver for demos. It plays the beats in virtual time, and keeps a transcript. It belongs to the
 * cluster, so it continues when the node that requested it crashes. The simulation loop calls `next` at `dueAt`.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import {
  isLarge,
  type DemoLine,
  type DemoRecord,
  type Input,
  type Output,
} from '../../../api/index.ts';
import { versionNamed } from '../../../api/versions/index.ts';
import { leaderOf, parseCondition, type LabView } from '../../conditions/index.ts';
import {
  answerWith,
  endsInPrompt,
  failureText,
  fillValues,
  interactiveShells,
  keysOfLine,
  Player,
  shellName,
  stripControls,
  TIMING,
} from '../../script/index.ts';
import type { Answer, Effect, Shell } from '../../script/index.ts';
import { FIRST_DERIVED } from '../agenda.ts';
import { DemoServices } from './demo-services.ts';
import {
  castRoles,
  formSteps,
  mismatchOf,
  removalSteps,
  restoreSteps,
  type ClusterNow,
} from './prepare.ts';
import { castAction, castText, parseDemoScript, type Cast, type Step } from './script.ts';

/** What the simulation loop must do for the demo's current step. */
export type Act =
  | {
      readonly kind: 'input';
      readonly node: string;
      readonly input: Input;
      /** Whether the command gets its own entry in the run's input log. */
      readonly isLogged: boolean;
    }
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'add'; readonly engineVersion: string | undefined }
  /** Asks the loop to read the nodes' state and pass it to the player's `observed` method. */
  | { readonly kind: 'observe'; readonly only: readonly string[] | undefined };

type Problem = NonNullable<Extract<DemoLine, { kind: 'beat' }>['problem']>;

/** How long a command or a condition may take. */
export const DEMO_PATIENCE_S = 120;
const PATIENCE_US = DEMO_PATIENCE_S * SECOND_US;
/** The interval at which conditions are evaluated. */
const POLL_US = 100_000;
/** The delay after a `chaos` or background command before the demo continues, so the command can take effect. */
const SETTLE_US = 1000;
const DEMO_TIMING = { ...TIMING, patienceUs: PATIENCE_US, momentUs: SETTLE_US };
const OK: Answer = { isOk: true };
/** Prefix of the IDs of the programs and terminals that a failure demo starts. */
const PREFIX = 'demo/';
/** Exit code of a program interrupted by ^C. */
const STOPPED = 130;
/** Maximum number of output lines shown per command. */
const SHOWN_LINES = 12;
const PRINTED_MAX = 20_000;

export class DemoPlayer {
  /** The virtual time at which `next` must be called; Infinity while there is nothing to do. */
  dueAt = Infinity;
  /** ID of the input that requested the demo. */
  by = 0;
  /** Name of the current or most recent demo. */
  name = '';
  /** The transcript, for the terminal. */
  text = '';
  /** Undefined while a demo is running. */
  exitCode: number | undefined = 0;
  private steps: Step[] = [];
  private current: Step | undefined;
  private cast: Cast = new Map();
  /** The player of the current step, if that is an action. */
  private player: Player | undefined;
  /** The program or terminal that the script is waiting for, its output, and when it last printed. */
  private waiting:
    | { readonly id: string; readonly isProbe: boolean; output: string; at: number }
    | undefined;
  /** The shells that need a terminal. Other commands run without one, so that their exit code is known. */
  private interactive: readonly string[] = [];
  private readonly terminals = new Map<string, { readonly node: string; readonly id: string }>();
  /** When the current condition or prompt times out. */
  private deadline: number | undefined;
  private beat: { readonly from: number; problem?: Problem; wasMet?: number } | undefined;
  private hasFailed = false;
  /** The nodes' state, if it has just been read. It is discarded before time moves on. */
  private view: Omit<LabView, 'printed'> | undefined;
  private printed: Record<string, string> = {};
  private lastExec = 0;
  private news: DemoLine[] = [];
  private readonly services = new DemoServices();

  get isRunning(): boolean {
    return this.exitCode === undefined;
  }

  /** Throws `ChaosError` if the script is invalid. */
  start(name: string, script: string, by: number): void {
    const steps = parseDemoScript(script);
    const interactive = interactiveShells(
      steps.flatMap((step) => (step.kind === 'action' ? step.action : [])),
    );
    const { lastExec, services } = this;
    Object.assign(this, new DemoPlayer(), { name, steps, by, lastExec, services });
    Object.assign(this, { exitCode: undefined, dueAt: 0, interactive });
  }

  stop(): void {
    this.end(STOPPED, 'Stopped.');
  }

  /** Takes the demo's output since the last call, for the page; undefined if there is none. */
  takeNews(): DemoRecord | undefined {
    if (this.news.length === 0) return undefined;
    const { news: lines, name, exitCode } = this;
    this.news = [];
    const ending = exitCode === 0 ? 'done' : exitCode === STOPPED ? 'stopped' : 'failed';
    return { kind: 'demo', name, lines, state: this.isRunning ? 'running' : ending };
  }

  /** A demo's own commands have derived IDs. What it types into a terminal has the ID of the demo. */
  serviceCreated(id: string, cause: number): void {
    if (cause > FIRST_DERIVED || (cause === this.by && this.isRunning)) this.services.add(id);
  }

  observed(view: Omit<LabView, 'printed'>): void {
    this.view = view;
  }

  /** The next action; undefined if there is none yet or the demo is over. */
  next(now: number, cluster: ClusterNow): Act | undefined {
    const view = this.view && { ...this.view, printed: this.printed };
    this.view = undefined;
    if (this.waiting && this.deadline === undefined)
      this.fail(`the command took more than ${DEMO_PATIENCE_S} seconds`);
    if (view) this.cast.set('leader', leaderOf(view.screens)?.name ?? 'no node');
    const nodes = cluster.machines.map(({ name }) => name);
    for (;;) {
      const effect = this.player?.next(nodes);
      if (this.player?.failure) this.fail(failureText(this.player.failure));
      const kind = (effect ?? this.steps[0])?.kind;
      if (kind === undefined) break;
      this.dueAt = now;
      if (!view && NEEDS_VIEW.includes(kind))
        return { kind: 'observe', only: this.watched(cluster) };
      const act = effect
        ? this.carryOut(effect, now, view!)
        : this.perform(this.steps.shift()!, now, cluster, view!);
      if (act || this.dueAt > now) return act;
    }
    if (!this.isRunning) return undefined;
    for (const [name, { node, id }] of this.terminals) {
      this.terminals.delete(name);
      if (nodes.includes(node)) return unlogged(node, { kind: 'terminal-close', terminal: id });
    }
    if (this.hasFailed) this.end(1, 'Demo finished, but not as scripted.');
    else this.end(0, 'Demo finished. "chaos list" shows the remaining faults.');
    return undefined;
  }

  private perform(step: Step, now: number, cluster: ClusterNow, view: LabView): Act | undefined {
    this.current = step;
    switch (step.kind) {
      case 'beat':
        return void this.startBeat(now, view);
      case 'caption':
        return void this.endBeat(step.text, now);
      case 'check':
        if (!this.holds(step.sentence, view)) this.fail(`"${this.fill(step.sentence)}" is false`);
        return undefined;
      case 'action': {
        const action = step.at === undefined ? step.action : castAction(step.action, this.cast);
        this.player = new Player(action, DEMO_TIMING, now);
        return undefined;
      }
      case 'add':
        this.say({ kind: 'answer', text: '(added a node)' });
        return { kind: 'add', engineVersion: versionNamed(step.engine) };
      case 'restore': {
        const mismatch = mismatchOf(cluster, step);
        if (mismatch) return void this.fail(mismatch);
        return void this.steps.unshift(...restoreSteps(cluster, needsOf(step)));
      }
      case 'form':
        return void this.steps.unshift(...formSteps(cluster, needsOf(step), this.cast));
      case 'guard': {
        const loss = this.services.lossByRebuilding(view);
        return loss === undefined ? undefined : void this.fail(loss);
      }
      case 'cast':
      case 'clear': {
        const { old, conflict } = this.services.sort(this.cast.get('services') ?? '', this.steps);
        if (conflict !== undefined) return void this.fail(conflict);
        return void this.steps.unshift(
          ...(step.kind === 'cast' ? castRoles(this.cast, step, old) : removalSteps('leader', old)),
        );
      }
    }
  }

  /**
   * In a large cluster, a demo's wait conditions can read only the managers and the nodes that the script
   * names.
   */
  private watched({ machines, managers }: ClusterNow): string[] | undefined {
    if (!isLarge(machines.length)) return undefined;
    const named = [this.current, ...this.steps].flatMap(
      (step) => sentenceOf(step)?.match(/\bnode\d+/g) ?? [],
    );
    return [
      ...machines.slice(0, managers ?? 0).map(({ name }) => name),
      ...named,
      ...this.cast.values(),
    ];
  }

  private fill(text: string): string {
    return fillValues(castText(text, this.cast), Object.fromEntries(this.cast));
  }

  private holds(sentence: string, view: LabView): boolean {
    return parseCondition(this.fill(sentence))?.(view).done ?? false;
  }

  private startBeat(now: number, view: LabView): void {
    this.printed = {};
    const end = this.steps.findIndex(({ kind }) => kind === 'caption');
    const awaited = this.steps
      .slice(0, end)
      .findLast((step) => step.kind === 'action' && sentenceOf(step));
    const wasMet = awaited && this.holds(sentenceOf(awaited)!, { ...view, printed: {} });
    this.beat = { from: now, ...(wasMet && { wasMet: awaited.at! }) };
  }

  private endBeat(caption: string, now: number): void {
    const text = this.fill(caption);
    const leader = this.cast.get('leader')!;
    this.say({ kind: 'beat', text, from: now, ...this.beat, to: now, leader }, `# ${text}`);
    this.beat = undefined;
    // Resume 1 µs later, so that seeking to the time of this caption doesn't also run the demo's next action.
    this.dueAt = now + 1;
  }

  private carryOut(effect: Effect, now: number, view: LabView): Act | undefined {
    switch (effect.kind) {
      case 'leader':
        return this.answer(answerWith(leaderOf(view.screens)?.name), now);
      case 'token':
        return this.answer(answerWith(this.cast.get(effect.token)), now);
      case 'sleep':
        return this.answer(OK, now + effect.us);
      case 'until':
        return void this.await(effect.sentence, now, view);
      case 'chaos':
        this.say({ kind: 'typed', node: '', text: `chaos ${effect.line}`, until: '' });
        this.answer(OK, now + SETTLE_US);
        return effect;
      case 'exec':
        return unlogged(effect.node, this.exec(effect.node, effect.text, now, true));
      case 'press':
        return this.open(effect.shell, now) ?? this.send(effect.shell, effect.key, now, false);
      case 'type':
        return this.waiting ? void this.awaitPrompt(now) : this.type(effect, now);
    }
  }

  /** Ends the current effect. The script continues at `dueAt`. */
  private answer(answer: Answer, dueAt: number): undefined {
    Object.assign(this, { waiting: undefined, deadline: undefined, dueAt });
    this.player!.answer(answer, dueAt);
  }

  private await(until: string, now: number, view: LabView): void {
    if (this.deadline === undefined)
      this.say({ kind: 'typed', node: '', text: '', until }, `wait until ${until}`);
    this.deadline ??= now + PATIENCE_US;
    if (parseCondition(until)?.(view).done) this.answer(OK, now);
    else if (now >= this.deadline)
      this.fail(`"${until}" didn't come true within ${DEMO_PATIENCE_S} seconds`);
    else this.dueAt = now + POLL_US;
  }

  private awaitPrompt(now: number): void {
    const { output, at } = this.waiting!;
    const isOk = endsInPrompt(output, now - at);
    if (isOk || now >= this.deadline!) this.answer({ isOk }, now);
    else this.dueAt = now + POLL_US;
  }

  private type({ shell, text, typed }: Effect & { kind: 'type' }, now: number): Act {
    const { action, quiet, at } = this.current as Step & {
      kind: 'action';
      action: { kind: 'command' };
    };
    const hasTerminal = at !== undefined && this.interactive.includes(shellName(action.command));
    const opening = hasTerminal && this.open(shell, now);
    if (opening) return opening;
    const { node } = shell;
    const waits = typed !== 'moment';
    const shown = waits ? text : `${text} &`;
    if (!quiet) this.say({ kind: 'typed', node, text: shown, until: '' }, `${node}$ ${shown}`);
    if (hasTerminal) return this.send(shell, keysOfLine(text), now, waits);
    const input = this.exec(node, text, now, false);
    if (!waits) this.answer(OK, now);
    return { kind: 'input', node, input, isLogged: !quiet };
  }

  private exec(node: string, command: string, now: number, isProbe: boolean): Input {
    const id = `${PREFIX}${node}/${++this.lastExec}`;
    this.waiting = { id, isProbe, output: '', at: now };
    this.dueAt = now + PATIENCE_US;
    return { kind: 'exec', exec: id, command, stdin: '' };
  }

  /** Opens the shell's terminal, if it has none, and leaves time for its first prompt. */
  private open(shell: Shell, now: number): Act | undefined {
    if (this.terminals.has(shellName(shell))) return undefined;
    const { node } = shell;
    const id = `${PREFIX}${node}/${++this.lastExec}`;
    this.terminals.set(shellName(shell), { node, id });
    this.dueAt = now + SECOND_US / 2;
    return unlogged(node, { kind: 'terminal-open', terminal: id, cols: 200, rows: 40 });
  }

  private send(shell: Shell, data: string, now: number, waits: boolean): Act {
    const { node, id } = this.terminals.get(shellName(shell))!;
    if (waits) {
      this.waiting = { id, isProbe: false, output: '', at: now };
      this.deadline = now + PATIENCE_US;
    } else this.answer(OK, now + POLL_US);
    return unlogged(node, { kind: 'terminal-data', terminal: id, data });
  }

  /**
   * Lets the script refer to a node that it just added by the next unused name, such as node4 after node1 to
   * node3.
   */
  added(name: string): void {
    if (this.current?.at === undefined) return;
    const taken = [...this.cast.keys()].filter((key) => /^node\d/.test(key)).length;
    this.cast.set(`node${taken + 1}`, name);
  }

  /**
   * Takes an output if it comes from one of the demo's programs or terminals, and returns whether it did. The next
   * step runs no earlier than `soonest`.
   */
  take(output: Output, soonest: number): boolean {
    const id = 'exec' in output ? output.exec : 'terminal' in output ? output.terminal : undefined;
    if (!id?.startsWith(PREFIX)) return false;
    const waiting = this.waiting?.id === id ? this.waiting : undefined;
    if ('data' in output && typeof output.data === 'string') {
      const node = id.split('/')[1]!;
      this.printed[node] = ((this.printed[node] ?? '') + stripControls(output.data)).slice(
        -PRINTED_MAX,
      );
      if (waiting)
        Object.assign(waiting, {
          output: (waiting.output + output.data).slice(-PRINTED_MAX),
          at: soonest,
        });
    } else if (output.kind === 'terminal-closed') {
      for (const [name, each] of this.terminals) if (each.id === id) this.terminals.delete(name);
      if (waiting) this.answer(OK, soonest);
    } else if (waiting && output.kind === 'exec-exit') {
      this.answer({ isOk: output.exitCode === 0 }, soonest);
      if (!waiting.isProbe) this.report(waiting.output.trimEnd(), output.exitCode);
    }
    return true;
  }

  private report(text: string, exitCode: number): void {
    const { save, quiet } = this.current as Step & { kind: 'action' };
    if (save !== undefined) this.cast.set(save, text);
    if (text !== '' && (exitCode !== 0 || (save === undefined && !quiet)))
      for (const line of firstLines(text)) this.say({ kind: 'answer', text: line });
    if (exitCode !== 0) this.fail(`the command exited with code ${exitCode}`);
  }

  /**
   * Reports a failure and skips to the demo's next captioned step (`Beat`). A failure during setup ends the
   * demo.
   */
  fail(text: string, now?: number): void {
    Object.assign(this, {
      player: undefined,
      waiting: undefined,
      deadline: undefined,
      hasFailed: true,
    });
    if (!this.beat) return this.end(1, `Demo failed: ${text}`);
    this.beat.problem = { at: this.current!.at!, text };
    this.say({ kind: 'answer', text: `Not as scripted: ${text}` });
    this.steps.splice(
      0,
      this.steps.findIndex(({ kind }) => kind === 'caption'),
    );
    if (now !== undefined) this.dueAt = now;
  }

  /** Outputs one line of the demo: `line` goes to the page, and `text` to the terminal transcript. */
  say(line: DemoLine, text = line.text): void {
    this.text += `${text}\n`;
    this.news.push(line);
  }

  private end(exitCode: number, last: string): void {
    this.say({ kind: 'answer', text: last }, `\n${last}`);
    Object.assign(this, {
      player: undefined,
      waiting: undefined,
      steps: [],
      exitCode,
      dueAt: Infinity,
    });
  }
}

const needsOf = ({ managers, workers }: Extract<Step, { managers: number }>) => ({
  managers,
  workers,
});

const NEEDS_VIEW: readonly (Step | Effect)['kind'][] = [
  'beat',
  'caption',
  'check',
  'guard',
  'until',
  'leader',
];

const unlogged = (node: string, input: Input): Act => ({
  kind: 'input',
  node,
  input,
  isLogged: false,
});

function sentenceOf(step: Step | undefined): string | undefined {
  if (step?.kind === 'check') return step.sentence;
  return step?.kind === 'action' && step.action.kind === 'wait'
    ? step.action.check.sentence
    : undefined;
}

function firstLines(output: string): string[] {
  const lines = output.split('\n');
  if (lines.length <= SHOWN_LINES) return lines;
  return [...lines.slice(0, SHOWN_LINES), `(${lines.length - SHOWN_LINES} more lines)`];
}
