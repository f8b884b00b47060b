/** One student's progress in the open lab. It is held in memory for as long as the student's cluster runs. */
import { REPORT_LIMITS, type LabReport } from '../../labs/class/lab-report.ts';

const WINDOW_MS = 10_000;

type Cell = LabReport['cells'][number];
const isDone = ({ state }: Cell) => state === 'passed' || state === 'assisted';

export class Progress {
  report: LabReport | undefined;
  /**
   * The finished steps of the student's current lab. They are kept here because the page forgets them when it
   * reloads, although the work is still there in the cluster.
   */
  private done: (Cell | undefined)[] = [];
  private window = { start: 0, count: 0 };

  /** Counts a request, and returns whether it is within the rate limit. */
  admit(now = Date.now()): boolean {
    if (Math.abs(now - this.window.start) >= WINDOW_MS) this.window = { start: now, count: 0 };
    return ++this.window.count <= REPORT_LIMITS.per10Seconds;
  }

  take({ lab, cells }: LabReport): void {
    const before = lab === this.report?.lab ? this.done : [];
    this.done = cells.map((cell, i) => (isDone(cell) ? cell : before[i]));
    const shown = cells.map((cell, i) =>
      cell.state === 'working' ? cell : (this.done[i] ?? cell),
    );
    this.report = { lab, cells: shown };
  }
}
