/**
 * The demo player. It runs a script in virtual time, and keeps a transcript. It belongs to the cluster, not to a
 * node, so it continues when the node that requested it crashes. The simulation loop calls `next` at `dueAt`.
 */
import { SECOND_US } from '../../../lib/base';
import { isLarge, type DemoLine, type DemoRecord, type Output } from '../../../api';
import { versionNamed } from '../../../api/versions';
import { leaderOf, parseCondition, type LabView } from '../../conditions';
import { castRoles, formSteps, mismatchOf, restoreSteps, type ClusterNow } from './prepare';
import { fill, parseScript, type Cast, type RunStep, type Step } from './script';

/** What the simulation loop must do for the demo's current step. */
export type Act =
  | {
      readonly kind: 'exec';
      readonly node: string;
      readonly exec: string;
      readonly command: string;
      /** Whether the command gets its own entry in the run's input log. */
      readonly isLogged: boolean;
    }
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'add'; readonly engineVersion: string | undefined }
  /** Asks the loop to read the nodes' state and pass it to the player's `observed` method. */
  | { readonly kind: 'observe'; readonly only: readonly string[] | undefined };

type ProgramOutput = Extract<Output, { kind: 'exec-output' | 'exec-exit' }>;
type Problem = NonNullable<Extract<DemoLine, { kind: 'beat' }>['problem']>;

/** How long a command or a condition may take. */
export const DEMO_PATIENCE_S = 120;
const PATIENCE_US = DEMO_PATIENCE_S * SECOND_US;
/** The interval at which conditions are evaluated. */
const POLL_US = 100_000;
/** The delay after a `chaos` or background command before the demo continues, so the command can take effect. */
const SETTLE_US = 1000;
/** Prefix of the exec IDs of programs that a failure demo starts. */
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
  /** The command that the script is waiting for. */
  private waiting: { readonly exec: string; readonly step: RunStep; output: string } | undefined;
  /** When the current condition times out. */
  private deadline: number | undefined;
  private beat: { readonly from: number; problem?: Problem; wasMet?: number } | undefined;
  private hasFailed = false;
  /** The nodes' state, if it has just been read. It is discarded before time moves on. */
  private view: Omit<LabView, 'printed'> | undefined;
  private printed: Record<string, string> = {};
  private lastExec = 0;
  private news: DemoLine[] = [];

  get isRunning(): boolean {
    return this.exitCode === undefined;
  }

  /** Throws `ChaosError` if the script is invalid. */
  start(name: string, script: string, by: number): void {
    const steps = parseScript(script);
    Object.assign(this, new DemoPlayer(), { name, steps, by, lastExec: this.lastExec });
    Object.assign(this, { exitCode: undefined, dueAt: 0 });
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

  observed(view: Omit<LabView, 'printed'>): void {
    this.view = view;
  }

  /** The next action; undefined if there is none yet or the demo is over. */
  next(now: number, cluster: ClusterNow): Act | undefined {
    const view = this.view && { ...this.view, printed: this.printed };
    this.view = undefined;
    if (this.waiting) this.fail(`the command took more than ${DEMO_PATIENCE_S} seconds`);
    if (view) this.cast.set('leader', leaderOf(view.screens)?.name ?? 'no node');
    for (let step = this.steps[0]; step; step = this.steps[0]) {
      this.dueAt = now;
      if (!view && needsView(step)) return { kind: 'observe', only: this.watched(cluster) };
      this.current = this.steps.shift();
      const act = this.perform(step, now, cluster, view!);
      if (act || this.dueAt > now) return act;
    }
    if (!this.isRunning) return undefined;
    if (this.hasFailed) this.end(1, 'Demo finished, but not as scripted.');
    else this.end(0, 'Demo finished. "chaos list" shows the remaining faults.');
    return undefined;
  }

  private perform(step: Step, now: number, cluster: ClusterNow, view: LabView): Act | undefined {
    switch (step.kind) {
      case 'beat':
        return void this.startBeat(now, view);
      case 'caption':
        return void this.endBeat(step.text, now);
      case 'check':
        if (!this.holds(step.sentence, view)) this.fail(`"${this.fill(step.sentence)}" is false`);
        return undefined;
      case 'until':
        return void this.await(step, now, view);
      case 'wait':
        this.dueAt = now + step.us;
        return undefined;
      case 'chaos': {
        const line = this.fill(step.line);
        this.say({ kind: 'typed', node: '', text: `chaos ${line}`, until: '' });
        this.dueAt = now + SETTLE_US;
        return { kind: 'chaos', line };
      }
      case 'add':
        this.say({ kind: 'answer', text: '(added a node)' });
        return { kind: 'add', engineVersion: versionNamed(step.engine) };
      case 'run':
        return this.run(step, now);
      case 'restore': {
        const mismatch = mismatchOf(cluster, step);
        if (mismatch) return void this.fail(mismatch);
        return void this.steps.unshift(...restoreSteps(cluster, needsOf(step)));
      }
      case 'form':
        return void this.steps.unshift(...formSteps(cluster, needsOf(step), this.cast));
      case 'cast':
        return void this.steps.unshift(...castRoles(this.cast, step));
    }
  }

  /**
   * In a large cluster, a demo's wait conditions can read only the managers and the nodes that the script
   * names.
   */
  private watched({ machines, managers }: ClusterNow): string[] | undefined {
    if (!isLarge(machines.length)) return undefined;
    const named = this.steps.flatMap(
      (step) => ('sentence' in step && step.sentence.match(/\bnode\d+/g)) || [],
    );
    return [
      ...machines.slice(0, managers ?? 0).map(({ name }) => name),
      ...named,
      ...this.cast.values(),
    ];
  }

  private fill(text: string): string {
    return fill(text, this.cast, this.current?.at !== undefined);
  }

  private holds(sentence: string, view: LabView): boolean {
    return parseCondition(this.fill(sentence))?.(view).done ?? false;
  }

  private startBeat(now: number, view: LabView): void {
    this.printed = {};
    const end = this.steps.findIndex(({ kind }) => kind === 'caption');
    const awaited = this.steps.slice(0, end).findLast(({ kind }) => kind === 'until');
    const wasMet =
      awaited?.kind === 'until' && this.holds(awaited.sentence, { ...view, printed: {} });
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

  private await(step: Extract<Step, { sentence: string }>, now: number, view: LabView): void {
    const until = this.fill(step.sentence);
    if (this.deadline === undefined)
      this.say({ kind: 'typed', node: '', text: '', until }, `wait until ${until}`);
    this.deadline ??= now + PATIENCE_US;
    if (this.holds(step.sentence, view)) this.deadline = undefined;
    else if (now >= this.deadline)
      this.fail(`"${until}" didn't come true within ${DEMO_PATIENCE_S} seconds`);
    else {
      this.steps.unshift(step);
      this.dueAt = now + POLL_US;
    }
  }

  private run(step: RunStep, now: number): Act {
    const node = step.on === 'leader' ? this.cast.get('leader')! : this.fill(step.on);
    const exec = `${PREFIX}${node}/${++this.lastExec}`;
    const command = this.fill(step.command);
    const text = `${command}${step.waits ? '' : ' &'}`;
    if (!step.quiet) this.say({ kind: 'typed', node, text, until: '' }, `${node}$ ${text}`);
    if (step.waits) this.waiting = { exec, step, output: '' };
    this.dueAt = now + (step.waits ? PATIENCE_US : SETTLE_US);
    return { kind: 'exec', node, exec, command, isLogged: !step.quiet };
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

  /** Whether the program with this exec ID was started by a failure demo. */
  owns(exec: string): boolean {
    return exec.startsWith(PREFIX);
  }

  /** Handles the output or exit of a demo's program. The next step runs no earlier than `soonest`. */
  take(output: ProgramOutput, soonest: number): void {
    const waiting = this.waiting?.exec === output.exec ? this.waiting : undefined;
    if (output.kind === 'exec-output') {
      const node = output.exec.split('/')[1]!;
      this.printed[node] = ((this.printed[node] ?? '') + output.data).slice(-PRINTED_MAX);
      if (waiting) waiting.output = (waiting.output + output.data).slice(-PRINTED_MAX);
    }
    if (!waiting || output.kind !== 'exec-exit') return;
    const { exitCode } = output;
    const { save, quiet } = waiting.step;
    const text = waiting.output.trimEnd();
    this.waiting = undefined;
    this.dueAt = soonest;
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
    Object.assign(this, { waiting: undefined, deadline: undefined, hasFailed: true });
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
    Object.assign(this, { waiting: undefined, steps: [], exitCode, dueAt: Infinity });
  }
}

const needsOf = ({ managers, workers }: Extract<Step, { managers: number }>) => ({
  managers,
  workers,
});

function needsView(step: Step): boolean {
  if (step.kind === 'run') return step.on === 'leader' || step.command.includes('{leader}');
  if (step.kind === 'chaos') return step.line.includes('{leader}');
  return ['beat', 'caption', 'check', 'until'].includes(step.kind);
}

function firstLines(output: string): string[] {
  const lines = output.split('\n');
  if (lines.length <= SHOWN_LINES) return lines;
  return [...lines.slice(0, SHOWN_LINES), `(${lines.length - SHOWN_LINES} more lines)`];
}
