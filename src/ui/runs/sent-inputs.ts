/**
 * The inputs that the page has sent, and that the cluster hasn't returned yet. An unloading page can't wait for
 * the cluster, so it gives them IDs and a time itself.
 */
import { pendingLines } from '../state/command-store.ts';
import type { RunPiece, TypedLine } from './kept-run.ts';

type Input = RunPiece['inputs'][number];
type Action = Input['action'];

interface Sent {
  readonly action: Action;
  readonly key: string;
  /** The command that it ends, if it has a Return. */
  readonly line: string;
  readonly sentMs: number;
}

/**
 * A cluster that is silent for this long is stuck. Keys that were typed at it would stand in the way of "Undo the
 * last command".
 */
const STUCK_MS = 10_000;

/** Undefined for an input that the cluster may log in another form, or that is only a part of a conversation. */
function keyOf(action: Action): string | undefined {
  if (action.kind === 'chaos') return JSON.stringify([action.kind, action.line]);
  if (action.kind !== 'input') return undefined;
  const { node, input } = action;
  if (input.kind === 'write-file') return JSON.stringify([input.kind, node, input.path]);
  if (input.kind !== 'terminal-data') return undefined;
  return JSON.stringify([input.kind, input.terminal, input.data]);
}

function lineOf(action: Action): string {
  if (action.kind !== 'input' || action.input.kind !== 'terminal-data') return '';
  return action.input.data.includes('\r') ? (pendingLines(action.node).at(-1) ?? '').trim() : '';
}

export class SentInputs {
  private sent: Sent[] = [];
  /** The inputs of the cluster's last answer, by ID. Each confirms only one that was sent. */
  private returned = new Set<number>();

  add(action: Action): void {
    const key = keyOf(action);
    if (key) this.sent.push({ action, key, line: lineOf(action), sentMs: performance.now() });
  }

  /** Compares contents, because an answer and the keys travel on different ports and can overtake each other. */
  acknowledge(inputs: readonly Input[]): void {
    for (const { id, action } of inputs) {
      if (this.sent.length === 0 || this.returned.has(id)) continue;
      const key = keyOf(action);
      const index = this.sent.findIndex((sent) => sent.key === key);
      if (index >= 0) this.sent.splice(index, 1);
    }
    this.returned = new Set(inputs.map(({ id }) => id));
  }

  /** After a branch, an earlier simulator build uses IDs again. */
  forgetIds(): void {
    this.returned.clear();
  }

  clear(): void {
    this.sent = [];
    this.forgetIds();
  }

  /** The unconfirmed inputs, numbered from `firstId`, and their commands. */
  asInputs(firstId: number, at: number): Pick<RunPiece, 'inputs' | 'lines'> {
    const isStuck = performance.now() - (this.sent[0]?.sentMs ?? Infinity) > STUCK_MS;
    const sent = isStuck ? [] : this.sent;
    return {
      inputs: sent.map(({ action }, i) => ({ id: firstId + i, at, action })),
      lines: sent.flatMap(({ line }, i): TypedLine[] => (line ? [[firstId + i, line]] : [])),
    };
  }
}
