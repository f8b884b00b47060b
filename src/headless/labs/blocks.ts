/**
 * Types every command of a lab, whatever became of the one before, and tells how each ended. Lessons from
 * elsewhere have no checks to prove; this shows where their text and these machines part.
 */
import { SECOND_US } from '../../base';
import type { InlineCluster, TypedTerminal } from '../../host/inline';
import { fileOf, type Lab, type LabAct, type LabCommand, type LabStep } from '../../labs/lab';
import { stripControls } from '../../labs/progress';
import { scriptCommand } from '../../labs/script';

export interface TypedBlock {
  readonly command: LabCommand;
  /** `open`: no prompt came, and ^C ended it. `failed`: a line's status, or words of an error. */
  readonly end: 'well' | 'open' | 'failed';
  readonly printed: string;
}

/** The machine's shell tells each status, unseen, as terminals with shell integration have it. */
const TELL_STATUS = String.raw`PROMPT_COMMAND='printf "\033]133;D;%s\007" $?'`;
const STATUS = /\u001b\]133;D;(\d+)\u0007/g;
/** Shells in containers tell no status. */
const ERROR = /not simulated|not found|no such file|denied|\berror\b|can't |cannot |refused/i;
const PATIENCE_US = 120 * SECOND_US;
/** A reader's time between two blocks. */
const READING_US = 8 * SECOND_US;
const [COLUMNS, ROWS] = [200, 50];

export function* typeBlocks(lab: Lab, cluster: InlineCluster): Generator<TypedBlock> {
  const typist = new Typist(cluster);
  cluster.runFor(SECOND_US);
  typist.prepare(lab.setup);
  for (const step of lab.steps) {
    typist.prepare(step.setup);
    for (const [i, line] of step.solution.entries()) {
      const next = step.solution[i + 1];
      const isAnswered =
        next?.kind === 'keys' || (next?.kind === 'command' && next.typed === 'program');
      if (line.kind === 'command') {
        const block = typist.type(line.command, isAnswered);
        // What only the solution types is no block of the text.
        if (isShown(step, line.command)) yield block;
      } else if (line.kind === 'write')
        typist.prepare([{ kind: 'file', file: fileOf(step, line.path)! }]);
      else if (line.kind === 'keys') typist.press(line.node, line.keys);
    }
  }
}

const isShown = ({ parts }: LabStep, { text }: LabCommand) =>
  parts.some(
    (part) =>
      part.kind === 'command' && part.command.text.replace(/\s/g, '') === text.replace(/\s/g, ''),
  );

class Typist {
  private readonly terminals = new Map<string, TypedTerminal>();

  constructor(private readonly cluster: InlineCluster) {}

  prepare(acts: readonly LabAct[]): void {
    for (const act of acts) {
      if (act.kind === 'file') this.cluster.writeFile(act.file.node, act.file.path, act.file.text);
      else if (act.kind === 'chaos') this.cluster.chaos(act.line);
      else this.cluster.exec(act.node, scriptCommand(this.filled(act.text)));
    }
  }

  press(node: string, keys: readonly string[]): void {
    for (const key of keys) this.cluster.type(this.terminalOf(node), key);
    this.cluster.runFor(SECOND_US);
  }

  /** `isAnswered`: the next line is for the program that this one starts. */
  type(command: LabCommand, isAnswered: boolean): TypedBlock {
    const terminal = this.terminalOf(command.node);
    const from = terminal.text.length;
    this.cluster.type(terminal, `${this.filled(command.text).replaceAll('\n', '\r')}\r`);
    const isOpen = !this.waitForPrompt(terminal, from) && !isAnswered;
    const shown = terminal.text.slice(from);
    if (isOpen) this.press(command.node, ['\u0003']);
    this.cluster.runFor(READING_US);
    const printed = stripControls(shown).replace(/\r+\n/g, '\n').trim();
    const statuses = [...shown.matchAll(STATUS)].map(([, status]) => status);
    const hasFailed =
      statuses.some((status) => status !== '0') ||
      printed.includes('not simulated') ||
      (statuses.length === 0 && ERROR.test(printed));
    return { command, printed, end: hasFailed ? 'failed' : isOpen ? 'open' : 'well' };
  }

  /** A prompt with nothing behind it for a while: a block has several lines. */
  private waitForPrompt(terminal: TypedTerminal, from: number): boolean {
    let [length, since] = [0, this.cluster.now];
    for (const end = since + PATIENCE_US; this.cluster.now < end; this.cluster.runFor(SECOND_US)) {
      if (terminal.closed) return true;
      if (terminal.text.length !== length)
        [length, since] = [terminal.text.length, this.cluster.now];
      const tail = stripControls(terminal.text.slice(Math.max(from, length - 400)));
      if (/([#$>] |(name|word): |\]:)$/.test(tail) && this.cluster.now > since) return true;
    }
    return false;
  }

  private terminalOf(node: string): TypedTerminal {
    let terminal = this.terminals.get(node);
    if (!terminal || terminal.closed) {
      terminal = this.cluster.openTerminal(node, COLUMNS, ROWS);
      this.terminals.set(node, terminal);
      this.cluster.runFor(SECOND_US);
      this.press(node, [`${TELL_STATUS}\r`]);
    }
    return terminal;
  }

  private filled(text: string): string {
    return text.replace(/\{(worker|manager)-token\}/g, (whole, role: string) => {
      const told = this.cluster.exec('node1', `docker swarm join-token -q ${role}`);
      return told.exitCode === 0 ? told.stdout.trim() : whole;
    });
  }
}
