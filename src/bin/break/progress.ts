/** The progress of `drydock break` on stderr: a line that changes in a terminal, or occasional lines in a log. */
import { printError, visible } from '../labs/print.ts';

const LOG_EVERY_MS = 10_000;

export class Progress {
  private readonly count: number;
  private readonly states = new Map<string, string>();
  private finished = 0;
  private loggedAt = performance.now();

  constructor(count: number) {
    this.count = count;
  }

  show(folder: string, state: string): void {
    this.states.set(folder, state);
    this.draw();
  }

  finish(folder: string): void {
    this.states.delete(folder);
    this.finished++;
    this.draw();
  }

  /** Prints a line that stays. */
  tell(line: string): void {
    replaceLine('');
    printError(line);
  }

  private draw(): void {
    if (this.finished === this.count) return replaceLine('');
    const states = [...this.states].map(([folder, state]) => `${folder}: ${state}`);
    const done = this.count > 1 ? [`${this.finished} of ${this.count} folders done`] : [];
    const line = [...done, ...states].join(' | ');
    if (process.stderr.isTTY) return replaceLine(line);
    if (performance.now() - this.loggedAt < LOG_EVERY_MS) return;
    this.loggedAt = performance.now();
    printError(line);
  }
}

function replaceLine(text: string): void {
  const { isTTY, columns } = process.stderr;
  if (isTTY) process.stderr.write(`\r\x1b[K${visible(text).slice(0, (columns || 80) - 1)}`);
}
