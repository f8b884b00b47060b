/**
 * Plays a demonstration: does one step after the other in virtual time and keeps what was typed and
 * answered as a text. It belongs to the room, not to a machine, so it goes on when the machine crashes on
 * which it was asked for. The conductor calls `next` when `dueAt` has come.
 */
import { SECOND_US } from '../../../lib/base';
import type { DemoLine, DemoRecord, Output } from '../../../api';
import { versionNamed } from '../../../api/versions';
import { ChaosError } from '../chaos-words';
import { DEMONSTRATIONS } from './catalogue';
import type { Demonstration } from './demonstration';
import { castRoles, formSteps, restoreSteps, type ClusterNow } from './prepare';
import { fill, linesOf, parseScript, type RunStep, type Step } from './script';

/** What the conductor has to do for the step at hand. */
export type Act =
  | {
      readonly kind: 'exec';
      readonly node: string;
      readonly exec: string;
      readonly command: string;
    }
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'add'; readonly engineVersion: string | undefined };

/** An act, and whether it is a command of its own in the log of inputs. */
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

/** No step may take longer. */
const PATIENCE_US = 150 * SECOND_US;
const AGAIN_US = SECOND_US;
/** Programs of the stage are told from others by this. */
const PREFIX = 'demo/';
/** As a program that ^C ended. */
const STOPPED = 130;
/** Of a command's answer so many lines are shown. */
const SHOWN_LINES = 12;

export class Stage {
  /** When `next` is to be called; Infinity while there is nothing to do. */
  dueAt = Infinity;
  /** The input that asked for the demonstration. */
  by = 0;
  private demo: Demonstration | undefined;
  private steps: Step[] = [];
  private cast: Record<string, string> = {};
  private waiting: Waiting | undefined;
  private text = '';
  private exitCode: number | undefined;
  private lastExec = 0;
  /** Name of the one that plays or played last, and its lines that the page has not been told yet. */
  private name = '';
  private news: DemoLine[] = [];

  /** Carries out the words behind `chaos demo`. */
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
      throw new ChaosError(`"${this.demo.name}" is under way; "chaos demo stop" ends it`, 1);
    }
    Object.assign(this, { demo, by, waiting: undefined, cast: {}, exitCode: undefined, dueAt: 0 });
    this.steps = [{ kind: 'mend' }, ...parseScript(demo.script)];
    Object.assign(this, { name: demo.name, text: '', news: [] });
    this.say({ kind: 'said', text: demo.title });
    this.say({ kind: 'said', text: `Watch: ${demo.watch}` });
    return this.more(0);
  }

  /** What was said from that letter on, and whether more will follow. */
  private more(from: number): Spoken {
    const text = this.text.slice(from);
    return { text, exitCode: this.exitCode ?? 0, more: this.demo !== undefined };
  }

  /** For the page: what was said since the last call; undefined if nothing was. */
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
    if (!this.demo) throw new ChaosError('no demonstration is under way', 1);
    const { name } = this.demo;
    this.end(STOPPED, 'Stopped.');
    return spoken(`stopped ${name}\n`);
  }

  /** The next thing to be done; undefined where nothing is, for now or for good. */
  next(now: number, cluster: ClusterNow): Cue | undefined {
    this.dueAt = Infinity;
    if (this.waiting) {
      this.end(1, `given up: this took too long`);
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
    this.end(0, 'The end. "chaos demo" has more; "chaos list" tells what is still broken.');
    return undefined;
  }

  private prepare(kind: 'mend' | 'form' | 'cast', cluster: ClusterNow): Step[] {
    if (kind === 'mend') return restoreSteps(cluster, this.demo!);
    if (kind === 'form') return formSteps(cluster, this.demo!, this.cast);
    return castRoles(this.cast);
  }

  private add(engine: string | undefined): Cue {
    const more = engine === undefined ? '' : `, with Docker ${engine}`;
    this.say({ kind: 'answer', text: `(one more machine${more})` });
    return { act: { kind: 'add', engineVersion: versionNamed(engine) }, logged: true };
  }

  /** Its name is `{new}` from here on. */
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

  /** Whether a program is one of ours. */
  owns(exec: string): boolean {
    return exec.startsWith(PREFIX);
  }

  /** What such a program says; `soonest` is when something may follow its end. */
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
      if (soonest > giveUpAt) this.end(1, 'given up: this did not come about');
      // Shown once, asked often.
      else this.steps.unshift({ kind: 'wait', us: AGAIN_US }, { ...step, quiet: true, giveUpAt });
      return;
    }
    const output = waiting.output.trimEnd();
    if (step.save !== undefined) this.cast[step.save] = output;
    const shown = exitCode !== 0 || (step.save === undefined && step.quiet !== true && !step.until);
    if (shown && output !== '') this.sayAnswer(firstLines(output));
    if (exitCode !== 0) this.end(1, `given up: exit code ${exitCode}`);
  }

  /** What a chaos line of ours was answered. */
  answered(text: string, exitCode: number): void {
    if (exitCode !== 0) this.end(1, `given up: ${text.trim()}`);
  }

  /** A machine that a step needs is not there. */
  missing(node: string): void {
    this.end(1, `given up: there is no ${node}`);
  }

  /** `text` is how the terminal has it, where that is more than the page is told. */
  private say(line: DemoLine, text = line.kind === 'said' ? `# ${line.text}` : line.text): void {
    this.text += `${text}\n`;
    this.news.push(line);
  }

  /** A comment behind a command says what it waits for. */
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

/** What `chaos demo ...` answers; `more` where the program should ask again. */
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
  if (!demo) throw new ChaosError(`no demonstration "${name}"; "chaos demo" lists them`);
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
