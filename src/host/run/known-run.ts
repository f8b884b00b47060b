/**
 * The recorded future of a run after seeking back. The run replays as long as there is no new input. The
 * first new input starts a new branch, and the old branch is kept as a separate run.
 */
import {
  serializeRun,
  type SimulationLoop,
  type OutsideInput,
  type SavedRun,
} from '../../sim/loop/index.ts';
import type { TerminalSize } from '../protocol/cluster-host.ts';
import type { ToCluster } from '../protocol/messages.ts';
import type { TerminalText } from '../protocol/terminal-log.ts';

export class KnownRun {
  private readonly loop: SimulationLoop;
  readonly until: number;
  private readonly lastId: number;

  constructor(loop: SimulationLoop, until: number) {
    this.loop = loop;
    this.until = until;
    this.lastId = loop.log.newestId();
  }

  /** Whether the replay has caught up with the end of the recorded run. */
  isOver(): boolean {
    return this.loop.now >= this.until;
  }

  /**
   * Starts a new branch of the run at the current time, discarding the recorded inputs that lie ahead.
   * Returns the abandoned run in serialized form, or undefined if no inputs were discarded.
   */
  leave(run: SavedRun): string | undefined {
    const { loop, until } = this;
    const left = loop.log.takeAhead(this.lastId);
    if (left.length === 0) return undefined;
    for (const { node, input } of openingsOf(left)) loop.give(node, input);
    return serializeRun({ ...run, until });
  }
}

/**
 * Selects the inputs that open a terminal. They are kept when a run's future inputs are discarded, because
 * the page already has those terminals open.
 */
function openingsOf(left: readonly OutsideInput[]) {
  return left.flatMap(({ action }) =>
    action.kind === 'input' && action.input.kind === 'terminal-open' ? [action] : [],
  );
}

/**
 * True for messages that don't make a replay diverge from its recording: GET requests, and housekeeping by
 * the page, such as resizing a terminal.
 */
export function changesNothing(message: ToCluster): boolean {
  if (message.kind === 'api-request') return message.request.method === 'GET';
  return message.kind !== 'terminal-data' && message.kind !== 'api-data';
}

/** All terminals of a run, in the order in which they were or will be opened. */
export function terminalsOf(run: SavedRun): string[] {
  return openingsOf(run.inputs).flatMap(({ input }) =>
    'terminal' in input ? [input.terminal] : [],
  );
}

/**
 * Returns each terminal's size at virtual time `at`. A terminal's text must first be rendered at that size,
 * because shells wrap lines to the terminal's width.
 */
export function sizesOf(run: SavedRun, at = run.until): ReadonlyMap<string, TerminalSize> {
  const sizes = new Map<string, TerminalSize>();
  for (const input of run.inputs) {
    if (input.at > at || input.action.kind !== 'input') continue;
    const { input: what } = input.action;
    if (what.kind !== 'terminal-open' && what.kind !== 'terminal-resize') continue;
    sizes.set(what.terminal, { cols: what.cols, rows: what.rows });
  }
  return sizes;
}

export function sized(text: TerminalText, sizes: ReadonlyMap<string, TerminalSize>): TerminalText {
  const size = sizes.get(text.terminal);
  return size ? { ...text, size } : text;
}

/** The highest API call number in a run; calls are named a1, a2, ... */
export function lastCallOf(run: SavedRun): number {
  let last = 0;
  for (const { action } of run.inputs) {
    if (action.kind !== 'input' || action.input.kind !== 'api-request') continue;
    last = Math.max(last, Number(action.input.call.slice(1)) || 0);
  }
  return last;
}
