/** The progress of a test runner: a line now and then, and each failure as it happens. */
const EVERY_MS = 20_000;

export class Progress {
  private readonly total: number;
  private readonly unit: string;
  private done = 0;
  private failed = 0;
  private printedAtMs = performance.now();

  constructor(total: number, unit: string) {
    this.total = total;
    this.unit = unit;
  }

  fail(name: string): void {
    this.failed++;
    console.log(`   FAILED: ${name}`);
  }

  advance(): void {
    this.done++;
    if (performance.now() - this.printedAtMs < EVERY_MS) return;
    this.printedAtMs = performance.now();
    console.log(`   ${this.done} of ${this.total} ${this.unit} done, ${this.failed} failed`);
  }
}
