/**
 * Checksums that a run carries of what its terminals showed, every few commands. Where the run is repeated they
 * are compared, so nobody takes another run for the saved one. A mark speaks of what was printed before its
 * instant: that is the same however time was cut into windows.
 */
import type { RunMark } from '../sim/loop';
import type { TerminalLog } from './terminal-log';

/** Lines typed from one mark to the next. */
const LINES_PER_MARK = 4;

export class RunMarks {
  /** Marks that the run has come by; those behind them are still to be compared. */
  private passed: number;
  private all: RunMark[];
  private lines = 0;
  /** Instant of a mark that can be made once nothing before it is outstanding. */
  private due: number | undefined;

  constructor(
    known: readonly RunMark[] = [],
    now = -1,
    /** Told once, of the first mark that does not hold. */
    private strayed?: (at: number) => void,
  ) {
    this.all = [...known];
    this.passed = known.findIndex(([at]) => at > now);
    if (this.passed < 0) this.passed = known.length;
  }

  /** Somebody typed something at that instant. */
  typed(data: string, at: number): void {
    if (!data.includes('\r')) return;
    if (++this.lines % LINES_PER_MARK === 0) this.due ??= at;
  }

  /** Time has come to `now`, and nothing is printed any more before it. */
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

  /** From here on terminals may show something else. */
  leave(now: number, terminals: TerminalLog): void {
    this.pass(now, terminals);
    this.all.length = this.passed;
  }

  /** All of them, and one of the run's end where nothing is known to follow. */
  at(now: number, terminals: TerminalLog): readonly RunMark[] {
    this.pass(now, terminals);
    const isEnd = this.passed === this.all.length && (this.all.at(-1)?.[0] ?? -1) < now;
    return isEnd ? [...this.all, [now, terminals.sumAt(now)]] : [...this.all];
  }
}
