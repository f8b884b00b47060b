/**
 * Errors and warnings about a lab's text, in plain language and with line numbers.
 * Untranslated: its messages are for lab authors.
 */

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
/** Marks a lab of an exam, whose questions may lack their answers. */
export const EXAM_FILE = '.drydock-exam';
export const SOLUTION_FILE = 'solution.txt';
export const AS_CODE = 'this block is shown as code';

/** Collects problems during parsing, so that an author sees them all at once. */
export class Problems {
  private readonly file: string;
  readonly isLenient: boolean;
  readonly all: LabProblem[] = [];

  /** `isLenient`: the file is a format 1 lab, which may be older than some of the rules. */
  constructor(file: string, isLenient = false) {
    this.file = file;
    this.isLenient = isLenient;
  }

  get hasError(): boolean {
    return this.all.some(({ isError }) => isError);
  }

  error(line: number, text: string): void {
    this.all.push({ file: this.file, line, text, isError: true });
  }

  /** An error that the first labs didn't know. A lenient reading only warns, and says what happens instead. */
  tolerate(line: number, text: string, outcome?: string): void {
    if (!this.isLenient) this.error(line, text);
    else this.advise(line, outcome === undefined ? text : `${outcome}: ${text}`);
  }

  /** Takes over the problems of syntax that the first labs didn't have. Returns false if it must be ignored. */
  adopt(found: Problems, outcome: string): boolean {
    for (const { line, text, isError } of found.all) {
      if (isError) this.tolerate(line, text, outcome);
      else this.advise(line, text);
    }
    return !(found.hasError && this.isLenient);
  }

  advise(line: number, text: string): void {
    this.all.push({ file: this.file, line, text, isError: false });
  }
}

/** Formats a problem as "first-steps:12: ...", naming the solution file if the problem is there. */
export function problemText(id: string, { file, line, text }: LabProblem): string {
  return `${id}${file === SOLUTION_FILE ? `/${file}` : ''}:${line}: ${text}`;
}
