/**
 * The typed lines of a fork. They go to the user's own shells, which have the working directory and the variables.
 */
import type { CommandTrace } from '../../api/index.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import { keysOfLine, stripControls, type NodeCommand } from '../../sim/script/index.ts';
import type { Copy } from './copy.ts';
import { OUTPUT_MAX, POLL_US, type ForkDriver } from './fork-driver.ts';
import { terminalsOf } from '../run/known-run.ts';

const CTRL_C = '\u0003';

export class ForkTypist {
  private readonly copy: Copy;
  private readonly driver: ForkDriver;
  /** The original run's inputs after the fork. */
  private readonly later: SavedRun['inputs'];
  private readonly left: NodeCommand[];
  /** The terminal of each node that has been typed on. */
  private readonly terminals = new Map<string, string>();
  private running: { readonly id: number; readonly index: number } | undefined;

  constructor(
    copy: Copy,
    driver: ForkDriver,
    lines: readonly NodeCommand[],
    later: SavedRun['inputs'],
  ) {
    this.copy = copy;
    this.driver = driver;
    this.later = later;
    this.left = [...lines];
  }

  /** Types the next line, if the one before it has ended. */
  async goOn(): Promise<void> {
    const { loop } = this.copy;
    const { commands, start } = this.driver;
    if (this.running) {
      const { id, index } = this.running;
      const trace = loop.commands.all().find((each) => each.id === id);
      const outcome = trace && outcomeOf(trace, start);
      if (!outcome) return;
      commands[index] = { ...commands[index]!, ...outcome };
      this.running = undefined;
    }
    const line = this.left.shift();
    if (!line) return;
    const { node, text } = line;
    const terminal = this.terminals.get(node) ?? (await this.prepare(node));
    const id = loop.give(node, { kind: 'terminal-data', terminal, data: keysOfLine(text) });
    const index = commands.push({ at: loop.edge() - start, node, text, output: '' }) - 1;
    this.running = { id, index };
  }

  /** Gets an empty prompt in the terminal that the user typed into next, or else in a new one. */
  private async prepare(node: string): Promise<string> {
    const { loop } = this.copy;
    const [next] = this.later.flatMap(({ action }) =>
      action.kind === 'input' && action.node === node && action.input.kind === 'terminal-data'
        ? action.input.terminal
        : [],
    );
    const terminal = next ?? `typist/${node}`;
    this.terminals.set(node, terminal);
    if (terminalsOf(loop.save()).includes(terminal))
      loop.give(node, { kind: 'terminal-data', terminal, data: CTRL_C });
    else loop.give(node, { kind: 'terminal-open', terminal, cols: 200, rows: 40 });
    await this.copy.runTo(loop.now + POLL_US);
    return terminal;
  }
}

/** Undefined while the command runs. A text of several lines has ended when each of them has. */
export function outcomeOf({ events, output = '' }: CommandTrace, start: number) {
  const starts = events.filter(({ event }) => event.kind === 'line');
  const ends = events.flatMap(({ at, event }) =>
    event.kind === 'line-end' ? { at, ...event } : [],
  );
  const last = ends.at(-1);
  if (!last || ends.length < starts.length) return undefined;
  // A trace keeps only the start of the output, and long output is mostly progress bars.
  const printed = last.error || (output.length <= OUTPUT_MAX ? output : '');
  return { end: { at: last.at - start, isOk: last.status === 0 }, output: stripControls(printed) };
}
