/**
 * Exceptions that implement `break`, `continue`, `return`, `exit` and aborted command lines. Real shells use
 * longjmp for this (bash `top_level`, ash `raise_exception`).
 */

/** Thrown by `break` and `continue`. */
export class LoopJump extends Error {
  readonly kind: 'break' | 'continue';
  public levels: number;

  constructor(kind: 'break' | 'continue', levels: number) {
    super(kind);
    this.kind = kind;
    this.levels = levels;
  }
}

/** Thrown by `return`. */
export class FunctionReturn extends Error {
  readonly status: number;

  constructor(status: number) {
    super('return');
    this.status = status;
  }
}

/** Thrown by `exit`, and by errors that end a script. */
export class ShellExit extends Error {
  readonly status: number;

  constructor(status: number) {
    super('exit');
    this.status = status;
  }
}

/** An error or signal that aborts the current command line but not the shell. */
export class LineAbort extends Error {
  readonly status: number;

  constructor(status: number) {
    super('abort');
    this.status = status;
  }
}
