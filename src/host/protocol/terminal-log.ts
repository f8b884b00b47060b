/**
 * A log of each terminal's output, used to restore its screen after seeking back. Each log is a single
 * append-only string; very long ones are trimmed at the start, like a terminal's scrollback.
 */
import { Fingerprint } from '../../lib/base/index.ts';
import type { TerminalSize, TerminalState } from './cluster-host.ts';

export interface TerminalText {
  readonly terminal: string;
  readonly text: string;
  readonly state: TerminalState;
  /** The size that the terminal had when the last part of `text` was printed. */
  readonly size?: TerminalSize;
}

/** The checksum is short because it appears in links to saved runs. */
const CHECKSUM_LENGTH = 8;
const MAX_LENGTH = 400_000;
const KEEP_LENGTH = 200_000;

/**
 * Appends output to a terminal's log. If the log gets too long, drops whole lines from its start, so that
 * no escape sequence is split.
 */
export function grown(before: string, data: string): string {
  const text = before + data;
  if (text.length <= MAX_LENGTH) return text;
  return text.slice(text.indexOf('\n', text.length - KEEP_LENGTH) + 1);
}

export class TerminalLog {
  private texts = new Map<string, TerminalText>();
  /** Checksums of all output so far, and of the output printed strictly before `printedAt`. */
  private sum = '';
  private sumBefore = '';
  private printedAt = -1;

  print(at: number, terminal: string, data: string): void {
    if (at > this.printedAt) this.sumBefore = this.sum;
    this.printedAt = at;
    this.sum = new Fingerprint().text(this.sum).text(terminal).text(data).digest();
    const text = grown(this.get(terminal).text, data);
    this.texts.set(terminal, { terminal, text, state: 'open' });
  }

  close(terminal: string): void {
    const { text } = this.get(terminal);
    this.texts.set(terminal, { terminal, text, state: 'ended' });
  }

  /**
   * Returns the checksum of all terminal output printed before `at`. `at` must not be earlier than the latest
   * output.
   */
  sumAt(at: number): string {
    return (at > this.printedAt ? this.sum : this.sumBefore).slice(0, CHECKSUM_LENGTH);
  }

  get(terminal: string): TerminalText {
    return this.texts.get(terminal) ?? { terminal, text: '', state: 'to come' };
  }

  /** Returns an independent copy of the log. The per-terminal records are immutable, so they can be shared. */
  copy(): TerminalLog {
    const copy = new TerminalLog();
    const { sum, sumBefore, printedAt } = this;
    return Object.assign(copy, { texts: new Map(this.texts), sum, sumBefore, printedAt });
  }
}
