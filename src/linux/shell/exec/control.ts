/**
 * Exceptions that implement `break`, `continue`, `return`, `exit` and aborted command lines. Real shells use
 * longjmp for this (bash `top_level`, ash `raise_exception`).
 */

/** Thrown by `break` and `continue`. */
export class LoopJump extends Error {
  constructor(
    readonly kind: 'break' | 'continue',
    public levels: number,
  ) {
    super(kind);
  }
}

/** Thrown by `return`. */
export class FunctionReturn extends Error {
  constructor(readonly status: number) {
    super('return');
  }
}

/** Thrown by `exit`, and by errors that end a script. */
export class ShellExit extends Error {
  constructor(readonly status: number) {
    super('exit');
  }
}

/** An error or signal that aborts the current command line but not the shell. */
export class LineAbort extends Error {
  constructor(readonly status: number) {
    super('abort');
  }
}
