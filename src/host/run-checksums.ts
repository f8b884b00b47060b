/**
 * Checksums of terminal output, stored in a run every few commands. A replay compares them, so that a
 * diverging run is not mistaken for the saved one. A checksum covers the output before its timestamp, so it
 * doesn't depend on the size of the steps in which virtual time advanced.
 */
import type { RunChecksum } from '../sim/loop';
import type { TerminalLog } from './terminal-log';

/** Lines typed between two checksums. */
const LINES_PER_CHECKSUM = 4;

export class RunChecksums {
  /** Number of checksums that the run has passed; the rest are still to be compared. */
  private passed: number;
  private all: RunChecksum[];
  private lines = 0;
  /** Time of the next checksum, which is taken once no earlier output is pending. */
  private due: number | undefined;

  constructor(
    known: readonly RunChecksum[] = [],
    now = -1,
    /** Called once, for the first checksum that doesn't match. */
    private strayed?: (at: number) => void,
  ) {
    this.all = [...known];
    this.passed = known.findIndex(([at]) => at > now);
    if (this.passed < 0) this.passed = known.length;
  }

  /** Records input typed at this time. */
  typed(data: string, at: number): void {
    if (!data.includes('\r')) return;
    if (++this.lines % LINES_PER_CHECKSUM === 0) this.due ??= at;
  }

  /** Called when time reaches `now` and no more output can precede it. */
  pass(now: number, terminals: TerminalLog): void {
    for (; this.passed < this.all.length && this.all[this.passed]![0] <= now; this.passed++) {
      const [at, sum] = this.all[this.passed]!;
      if (terminals.sumAt(at) === sum) continue;
      this.strayed?.(at);
      this.strayed = undefined;
    }
    if (this.due === undefined || this.due > now) return;
    this.all.push([this.due, terminals.sumAt(this.due)]);
    this.passed = this.all.length;
    this.due = undefined;
  }

  /** Called when terminal output may differ from the recording from here on. */
  leave(now: number, terminals: TerminalLog): void {
    this.pass(now, terminals);
    this.all.length = this.passed;
  }

  /**
   * Returns all checksums, plus one for the current time unless the run is still replaying toward a later
   * checksum.
   */
  at(now: number, terminals: TerminalLog): readonly RunChecksum[] {
    this.pass(now, terminals);
    const isEnd = this.passed === this.all.length && (this.all.at(-1)?.[0] ?? -1) < now;
    return isEnd ? [...this.all, [now, terminals.sumAt(now)]] : [...this.all];
  }
}
