/**
 * Checksums of terminal output, stored in a run every few commands. A replay compares them, so that a
 * diverging run is not mistaken for the saved one. A checksum covers the output before its timestamp, so it
 * doesn't depend on the size of the steps in which virtual time advanced.
 */
import type { RunChecksum } from '../../sim/loop/index.ts';
import type { TerminalLog } from '../protocol/terminal-log.ts';

/** The number of input lines typed between one checksum of the terminal output and the next. */
const LINES_PER_CHECKSUM = 4;

export class RunChecksums {
  /** Called once, for the first checksum that doesn't match. */
  private strayed: ((at: number) => void) | undefined;
  /**
   * Number of checksums whose time the run has already reached. The remaining ones have yet to be compared
   * with the terminal output.
   */
  private passed: number;
  private all: RunChecksum[];
  private lines = 0;
  /**
   * The virtual time of the next checksum. The checksum is taken once all terminal output before that time
   * has arrived.
   */
  private due: number | undefined;

  constructor(known: readonly RunChecksum[] = [], now = -1, strayed?: (at: number) => void) {
    this.strayed = strayed;
    this.all = [...known];
    this.passed = known.findIndex(([at]) => at > now);
    if (this.passed < 0) this.passed = known.length;
  }

  /** Counts the lines that the user enters, and schedules a checksum after every `LINES_PER_CHECKSUM` lines. */
  typed(data: string, at: number): void {
    if (!data.includes('\r')) return;
    if (++this.lines % LINES_PER_CHECKSUM === 0) this.due ??= at;
  }

  /**
   * Verifies or records the checksums that are due by `now`. Called once all terminal output before `now` has
   * been printed.
   */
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

  /**
   * Called when terminal output may differ from the saved run from now on. Discards the checksums that lie
   * ahead.
   */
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
