/**
 * What each terminal has printed, so that a return to the past can show its screen as it was. A text is
 * one string that only grows; very long ones lose their beginning, as a terminal's scrollback does.
 */
import { Fingerprint } from '../lib/base';
import type { TerminalSize, TerminalState } from './cluster-host';

export interface TerminalText {
  readonly terminal: string;
  readonly text: string;
  readonly state: TerminalState;
  /** Which it was printed for, at the end. */
  readonly size?: TerminalSize;
}

/** It stands in links, which are to stay short. */
const SUM_LETTERS = 8;
const MAX_LENGTH = 400_000;
const KEEP_LENGTH = 200_000;

/** It is cut at a line's end, so that no escape sequence is torn. */
export function grown(before: string, data: string): string {
  const text = before + data;
  if (text.length <= MAX_LENGTH) return text;
  return text.slice(text.indexOf('\n', text.length - KEEP_LENGTH) + 1);
}

export class TerminalLog {
  private texts = new Map<string, TerminalText>();
  /** Of all that was printed, and of what came before the latest instant at which something was. */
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

  /** Checksum of all that terminals printed before an instant, which is not before the last print. */
  sumAt(at: number): string {
    return (at > this.printedAt ? this.sum : this.sumBefore).slice(0, SUM_LETTERS);
  }

  get(terminal: string): TerminalText {
    return this.texts.get(terminal) ?? { terminal, text: '', state: 'to come' };
  }

  /** A log that goes on apart; records are never changed. */
  copy(): TerminalLog {
    const copy = new TerminalLog();
    const { sum, sumBefore, printedAt } = this;
    return Object.assign(copy, { texts: new Map(this.texts), sum, sumBefore, printedAt });
  }
}
