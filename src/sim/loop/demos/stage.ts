/**
 * The demo player. Runs steps in sequence in virtual time and keeps a transcript of commands and output. It
 * belongs to the cluster, not to a node, so it continues when the node that requested it crashes. The
 * simulation loop calls `next` at `dueAt`.
 */
import { SECOND_US } from '../../../lib/base';
import type { DemoLine, DemoRecord, Output } from '../../../api';
import { versionNamed } from '../../../api/versions';
import { ChaosError } from '../chaos-words';
import { DEMONSTRATIONS } from './catalogue';
import type { Demonstration } from './demonstration';
import { castRoles, formSteps, restoreSteps, type ClusterNow } from './prepare';
import { fill, linesOf, parseScript, type RunStep, type Step } from './script';

/** The action that the simulation loop must take for the demo's current step. */
export type Act =
  | {
      readonly kind: 'exec';
      readonly node: string;
      readonly exec: string;
      readonly command: string;
    }
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'add'; readonly engineVersion: string | undefined };

/** A demo's next action, and whether it is recorded as a separate entry in the run's input log. */
export interface Cue {
  readonly act: Act;
  readonly logged: boolean;
}

type ProgramOutput = Extract<Output, { kind: 'exec-output' | 'exec-exit' }>;

interface Waiting {
  readonly exec: string;
  readonly step: RunStep;
  readonly deadline: number;
  output: string;
}

/** Timeout for a single step. */
const PATIENCE_US = 150 * SECOND_US;
const AGAIN_US = SECOND_US;
/** Prefix of the exec IDs of programs that a failure demo starts. */
const PREFIX = 'demo/';
/** Exit code of a program interrupted by ^C. */
const STOPPED = 130;
/** Maximum number of output lines shown per command. */
const SHOWN_LINES = 12;

export class Stage {
  /**
   * The virtual time at which `next` must be called to advance the demo; Infinity while there is nothing to
   * do.
   */
  dueAt = Infinity;
  /** ID of the input that requested the demo. */
  by = 0;
  private demo: Demonstration | undefined;
  private steps: Step[] = [];
  private cast: Record<string, string> = {};
  private waiting: Waiting | undefined;
  private text = '';
  private exitCode: number | undefined;
  private lastExec = 0;
  /** Name of the current or most recent demo, and its lines not yet sent to the page. */
  private name = '';
  private news: DemoLine[] = [];

  /** Handles the arguments of `chaos demo`. */
  command(words: readonly string[], by: number): Spoken {
    const [verb, name = '', extra] = words;
    if (extra !== undefined) throw new ChaosError(`unexpected "${extra}"\nusage: ${USAGE}`);
    if (verb === undefined || verb === 'list') return spoken(listText());
    if (verb === 'show') return spoken(showText(found(name)));
    if (verb === 'more') return this.more(Number(name) || 0);
    if (name !== '') throw new ChaosError(`unexpected "${name}"\nusage: ${USAGE}`);
    if (verb === 'stop') return this.stop();
    const demo = found(verb);
    if (this.demo) {
      throw new ChaosError(
        `demo "${this.demo.name}" is already running; stop it with "chaos demo stop"`,
        1,
      );
    }
    Object.assign(this, { demo, by, waiting: undefined, cast: {}, exitCode: undefined, dueAt: 0 });
    this.steps = [{ kind: 'mend' }, ...parseScript(demo.script)];
    Object.assign(this, { name: demo.name, text: '', news: [] });
    this.say({ kind: 'said', text: demo.title });
    this.say({ kind: 'said', text: `Watch: ${demo.watch}` });
    return this.more(0);
  }

  /** Returns the demo's output from character offset `from` on, and whether more will follow. */
  private more(from: number): Spoken {
    const text = this.text.slice(from);
    return { text, exitCode: this.exitCode ?? 0, more: this.demo !== undefined };
  }

  /**
   * Returns the demo output produced since the last call, for display on the page, or undefined if there is
   * none.
   */
  takeNews(): DemoRecord | undefined {
    if (this.news.length === 0) return undefined;
    const lines = this.news;
    this.news = [];
    return { kind: 'demo', name: this.name, lines, state: this.state() };
  }

  private state(): DemoRecord['state'] {
    if (this.demo) return 'running';
    return this.exitCode === 0 ? 'done' : this.exitCode === STOPPED ? 'stopped' : 'failed';
  }

  private stop(): Spoken {
    if (!this.demo) throw new ChaosError('no demo is running', 1);
    const { name } = this.demo;
    this.end(STOPPED, 'Stopped.');
    return spoken(`stopped ${name}\n`);
  }

  /** The next action; undefined if there is none yet or the demo is over. */
  next(now: number, cluster: ClusterNow): Cue | undefined {
    this.dueAt = Infinity;
    if (this.waiting) {
      this.end(1, 'Demo failed: a command timed out');
      return undefined;
    }
    for (let step = this.steps.shift(); step; step = this.steps.shift()) {
      switch (step.kind) {
        case 'say':
          this.say({ kind: 'said', text: fill(step.text, this.cast) });
          continue;
        case 'wait':
          this.dueAt = now + step.us;
          return undefined;
        case 'chaos':
          return this.breakThings(fill(step.line, this.cast), now);
        case 'add':
          this.dueAt = now;
          return this.add(step.engine);
        case 'run':
          return this.run(step, now);
        default:
          this.steps.unshift(...this.prepare(step.kind, cluster));
      }
    }
    this.end(
      0,
      'Demo finished. Run "chaos demo" for more demos, or "chaos list" to see the remaining faults.',
    );
    return undefined;
  }

  private prepare(kind: 'mend' | 'form' | 'cast', cluster: ClusterNow): Step[] {
    if (kind === 'mend') return restoreSteps(cluster, this.demo!);
    if (kind === 'form') return formSteps(cluster, this.demo!, this.cast);
    return castRoles(this.cast);
  }

  private add(engine: string | undefined): Cue {
    const more = engine === undefined ? '' : `, with Docker ${engine}`;
    this.say({ kind: 'answer', text: `(added a node${more})` });
    return { act: { kind: 'add', engineVersion: versionNamed(engine) }, logged: true };
  }

  /** Makes the demo script's `{new}` placeholder refer to the node that was just added. */
  added(name: string): void {
    this.cast['new'] = name;
  }

  private breakThings(line: string, now: number): Cue {
    this.say({ kind: 'typed', node: '', text: `chaos ${line}`, until: '' });
    this.dueAt = now;
    return { act: { kind: 'chaos', line }, logged: true };
  }

  private run(step: RunStep, now: number): Cue {
    const exec = `${PREFIX}${++this.lastExec}`;
    const node = fill(step.on, this.cast);
    const command = fill(step.command, this.cast);
    const quiet = step.quiet === true;
    if (!quiet) this.sayTyped(node, step, command);
    if (step.waits) {
      this.waiting = { exec, step, deadline: now + PATIENCE_US, output: '' };
      this.dueAt = this.waiting.deadline;
    } else this.dueAt = now;
    return { act: { kind: 'exec', node, exec, command }, logged: !quiet };
  }

  /** Whether the program with this exec ID was started by a failure demo. */
  owns(exec: string): boolean {
    return exec.startsWith(PREFIX);
  }

  /**
   * Handles the output or exit of a program that the demo started. If it has exited, the next step runs no
   * earlier than `soonest`.
   */
  take(output: ProgramOutput, soonest: number): void {
    if (this.waiting?.exec !== output.exec) return;
    if (output.kind === 'exec-output') this.waiting.output += output.data;
    else this.ended(output.exitCode, soonest);
  }

  private ended(exitCode: number, soonest: number): void {
    const waiting = this.waiting!;
    this.waiting = undefined;
    this.dueAt = soonest;
    const { step } = waiting;
    if (exitCode !== 0 && step.until) {
      const giveUpAt = step.giveUpAt ?? waiting.deadline;
      if (soonest > giveUpAt)
        this.end(1, 'Demo failed: the cluster did not reach the expected state');
      // Retry the command without showing it again.
      else this.steps.unshift({ kind: 'wait', us: AGAIN_US }, { ...step, quiet: true, giveUpAt });
      return;
    }
    const output = waiting.output.trimEnd();
    if (step.save !== undefined) this.cast[step.save] = output;
    const shown = exitCode !== 0 || (step.save === undefined && step.quiet !== true && !step.until);
    if (shown && output !== '') this.sayAnswer(firstLines(output));
    if (exitCode !== 0) this.end(1, `Demo failed: a command exited with code ${exitCode}`);
  }

  /** Handles the response to one of the demo's chaos commands. */
  answered(text: string, exitCode: number): void {
    if (exitCode !== 0) this.end(1, `Demo failed: ${text.trim()}`);
  }

  /** Reports that a node needed by a step does not exist. */
  missing(node: string): void {
    this.end(1, `Demo failed: no such node: ${node}`);
  }

  /**
   * Outputs a demo line to the page and the terminal. `text`, the terminal's version, may have more detail.
   */
  private say(line: DemoLine, text = line.kind === 'said' ? `# ${line.text}` : line.text): void {
    this.text += `${text}\n`;
    this.news.push(line);
  }

  /**
   * Reports a command that the demo types. For a retried command, a trailing `# comment` describes the
   * condition that the demo waits for.
   */
  private sayTyped(node: string, step: RunStep, command: string): void {
    const line = `${command}${step.waits ? '' : ' &'}`;
    const [text = '', comment = 'it succeeds'] = line.split(' # ');
    const until = step.until ? comment : '';
    this.say({ kind: 'typed', node, text, until }, `${step.until ? 'until ' : ''}${node}$ ${line}`);
  }

  private sayAnswer(text: string): void {
    for (const line of text.split('\n')) this.say({ kind: 'answer', text: line });
  }

  private end(exitCode: number, last: string): void {
    this.say({ kind: 'answer', text: last }, `\n${last}`);
    Object.assign(this, { demo: undefined, waiting: undefined, steps: [], exitCode });
    this.dueAt = Infinity;
  }
}

/** The response to `chaos demo ...`. `more` is set if the `chaos` program should poll for more output. */
export interface Spoken {
  readonly text: string;
  readonly exitCode: number;
  readonly more: boolean;
}

const USAGE = 'chaos demo [NAME | show NAME | stop]';

function spoken(text: string): Spoken {
  return { text, exitCode: 0, more: false };
}

function found(name: string): Demonstration {
  const demo = DEMONSTRATIONS.find((each) => each.name === name);
  if (!demo) throw new ChaosError(`no such demo: "${name}"; run "chaos demo" to list the demos`);
  return demo;
}

function listText(): string {
  const width = Math.max(...DEMONSTRATIONS.map(({ name }) => name.length));
  const lines = DEMONSTRATIONS.map(({ name, title }) => `  ${name.padEnd(width)}  ${title}`);
  return `usage: ${USAGE}\n\n${lines.join('\n')}\n`;
}

function showText({ title, watch, script }: Demonstration): string {
  return `${title}\nWatch: ${watch}\n\n${linesOf(script).join('\n')}\n`;
}

function firstLines(output: string): string {
  const lines = output.split('\n');
  if (lines.length <= SHOWN_LINES) return output;
  return `${lines.slice(0, SHOWN_LINES).join('\n')}\n(${lines.length - SHOWN_LINES} more lines)`;
}
