/** Errors and warnings about a lab's text, in plain language and with line numbers. */

export interface LabProblem {
  /** The file with the problem: 'lab.md' or 'solution.txt'. Always 'lab.md' for a single-file lab. */
  readonly file: string;
  /** One-based line number. */
  readonly line: number;
  readonly text: string;
  /** True if the problem makes the lab unusable; otherwise it is only a warning. */
  readonly isError: boolean;
}

/** Error for a lab that can't be parsed. The message includes the line number. */
export class LabError extends Error {
  override readonly name = 'LabError';
}

export const LAB_FILE = 'lab.md';
export const SOLUTION_FILE = 'solution.txt';

/** Collects problems during parsing, so that an author sees them all at once. */
export class Problems {
  readonly all: LabProblem[] = [];

  constructor(private readonly file: string) {}

  error(line: number, text: string): void {
    this.all.push({ file: this.file, line, text, isError: true });
  }

  advise(line: number, text: string): void {
    this.all.push({ file: this.file, line, text, isError: false });
  }
}

/** Formats a problem as "first-steps:12: ...", naming the solution file if the problem is there. */
export function problemText(id: string, { file, line, text }: LabProblem): string {
  return `${id}${file === SOLUTION_FILE ? `/${file}` : ''}:${line}: ${text}`;
}
