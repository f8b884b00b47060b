/** A terminal whose prompt shows the exit status, and the output of its commands as it ends up on the screen. */
import headless from '@xterm/headless';
import { seatAt, typeAndWait } from '../../host/run/play-script.ts';
import type { LabCluster, LabTerminal } from '../../labs/writing.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { keysOfLine, stripControls } from '../../sim/script/index.ts';

const COLUMNS = 200;
const ROWS = 50;
const SET_PROMPT = "PS1='<<$?>> '";
const PROMPT = /<<(\d+)>> $/;
/** Ctrl-U, which discards what was typed ahead. */
const CLEAR_LINE = '\x15';
const START_US = 20 * SECOND_US;

export interface Result {
  /** Undefined if the command didn't end. */
  readonly status: number | undefined;
  readonly output: string;
}

export class Shell {
  private readonly cluster: LabCluster;
  private readonly terminal: LabTerminal;
  /** Where the latest command starts in the terminal's text, and how many lines it has. */
  private command = { from: 0, lines: 0 };

  private constructor(cluster: LabCluster, terminal: LabTerminal) {
    this.cluster = cluster;
    this.terminal = terminal;
  }

  static async open(cluster: LabCluster, node: string): Promise<Shell> {
    const terminal = cluster.openTerminal(node, COLUMNS, ROWS);
    const shell = new Shell(cluster, terminal);
    await shell.send('', START_US);
    await shell.run(SET_PROMPT, START_US);
    return shell;
  }

  get isClosed(): boolean {
    return this.terminal.closed;
  }

  /** Types a command, and waits for its end. With a limit of 0, it runs in the background. */
  async run(line: string, limitUs: number): Promise<void> {
    this.command = { from: this.terminal.text.length, lines: line.split('\n').length };
    const keys = this.isClosed ? '' : CLEAR_LINE + keysOfLine(line);
    await this.send(keys, limitUs, () => this.status !== undefined);
  }

  press(keys: string): void {
    if (!this.isClosed) this.cluster.type(this.terminal, keys);
  }

  /** Returns whether the command has ended. */
  async wait(limitUs: number): Promise<boolean> {
    return this.send('', limitUs, () => this.status !== undefined);
  }

  private send(keys: string, limitUs: number, isOver?: () => boolean): Promise<boolean> {
    const { cluster, terminal } = this;
    return typeAndWait(seatAt(cluster, terminal), keys, {
      now: () => cluster.now,
      until: (holds) => (limitUs > 0 ? cluster.runUntil(holds, limitUs) : holds()),
      ...(isOver && { isOver }),
    });
  }

  private get status(): number | undefined {
    const { text } = this.terminal;
    const end = text.slice(Math.max(this.command.from, text.length - 200));
    const [, status] = PROMPT.exec(stripControls(end)) ?? [];
    return status === undefined ? undefined : Number(status);
  }

  async result(): Promise<Result> {
    const { from, lines } = this.command;
    const shown = await screenOf(`<<0>> ${this.terminal.text.slice(from)}`);
    const output = shown.slice(lines).join('\n').trimEnd();
    return { status: this.status, output: output.replace(/\n?<<\d+>>$/, '') };
  }
}

/** The lines that remain after progress bars have redrawn themselves. */
async function screenOf(text: string): Promise<string[]> {
  const options = { cols: COLUMNS, rows: ROWS, scrollback: 5000, allowProposedApi: true };
  const terminal = new headless.Terminal(options);
  await new Promise<void>((resolve) => terminal.write(text, resolve));
  const { active } = terminal.buffer;
  const lines: string[] = [];
  for (let i = 0; i < active.length; i++) {
    const line = active.getLine(i)!;
    lines.push((line.isWrapped ? (lines.pop() ?? '') : '') + line.translateToString());
  }
  terminal.dispose();
  return lines.map((line) => line.trimEnd());
}
