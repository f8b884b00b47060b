/** Typing into a terminal and waiting for its prompt, for labs, verdicts and comparisons. */
import { endsInPrompt } from '../../sim/script/prompt.ts';

export interface Seat {
  /** The number of characters that the terminal has printed. */
  readonly received: number;
  /** The end of that output. */
  readonly tail: string;
  readonly isOpen: boolean;
  send(keys: string): void;
}

export interface Wait {
  /** Microseconds. */
  readonly now: () => number;
  /** Lets time pass. Resolves to false on a timeout. */
  readonly until: (holds: () => boolean) => Promise<boolean> | boolean;
  /** Replaces the usual test for a prompt. `output` is the end of what was printed since the keys. */
  readonly isOver?: (output: string, quietUs: number) => boolean;
}

const TAIL_LENGTH = 400;

/** The seat at a terminal that keeps all of its output. */
export function seatAt<Terminal extends { readonly text: string; readonly closed: boolean }>(
  cluster: { type(terminal: Terminal, keys: string): void },
  terminal: Terminal,
): Seat {
  return {
    get received() {
      return terminal.text.length;
    },
    get tail() {
      return terminal.text.slice(-TAIL_LENGTH);
    },
    get isOpen() {
      return !terminal.closed;
    },
    send: (keys) => cluster.type(terminal, keys),
  };
}

/**
 * Resolves to whether a prompt follows the keys in time, or the shell ends. Without keys, a prompt that is already
 * there counts.
 */
export async function typeAndWait(seat: Seat, keys: string, wait: Wait): Promise<boolean> {
  const { now, until, isOver = endsInPrompt } = wait;
  const from = keys === '' ? -Infinity : seat.received;
  if (keys !== '') seat.send(keys);
  let seen = -1;
  let since = 0;
  return until(() => {
    const { received, tail, isOpen } = seat;
    if (received !== seen) [seen, since] = [received, now()];
    return !isOpen || isOver(received > from ? tail.slice(from - received) : '', now() - since);
  });
}
