/**
 * What is known to follow after a return to the past. As long as nobody does anything new, the run repeats;
 * the first new input leaves that way, which is kept as a run of its own, and takes another.
 */
import { serialiseRun, type SimulationLoop, type OutsideInput, type SavedRun } from '../sim/loop';
import type { TerminalSize } from './cluster-host';
import type { ToCluster } from './messages';
import type { TerminalText } from './terminal-log';

export class KnownRun {
  private readonly lastId: number;

  constructor(
    private readonly loop: SimulationLoop,
    readonly until: number,
  ) {
    this.lastId = loop.log.newestId();
  }

  /** Whether the run has come to where it had been. */
  isOver(): boolean {
    return this.loop.now >= this.until;
  }

  /** Takes another way from here; answers the run that was left, if anything was to be done on it. */
  leave(run: SavedRun): string | undefined {
    const { loop, until } = this;
    const left = loop.log.takeAhead(this.lastId);
    if (left.length === 0) return undefined;
    for (const { node, input } of openingsOf(left)) loop.give(node, input);
    return serialiseRun({ ...run, until });
  }
}

/** Terminals that would have been opened later: the page has them already. */
function openingsOf(left: readonly OutsideInput[]) {
  return left.flatMap(({ action }) =>
    action.kind === 'input' && action.input.kind === 'terminal-open' ? [action] : [],
  );
}

/** Looking, and the page's own furniture: what leaves a known run as it is. */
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
 * How large each terminal was at that instant: its text has to be drawn in that size first, for shells break
 * their lines by it.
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

/** Highest number of an API call in a run; calls are named a1, a2, ... */
export function lastCallOf(run: SavedRun): number {
  let last = 0;
  for (const { action } of run.inputs) {
    if (action.kind !== 'input' || action.input.kind !== 'api-request') continue;
    last = Math.max(last, Number(action.input.call.slice(1)) || 0);
  }
  return last;
}
