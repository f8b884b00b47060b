/**
 * What goes wrong in a build: thrown inside one step, caught by the build, which answers it in Docker's
 * words (a plain Go error, or `jsonmessage.JSONError` with a code for a RUN that failed).
 */
export class BuildFailure extends Error {
  override readonly name = 'BuildFailure';
  constructor(
    message: string,
    /** Exit code of the RUN, in `errorDetail`. */
    readonly code?: number,
    /** Status, while nothing has been answered yet. */
    readonly status = 500,
    /** Lines of the Dockerfile that it is about. */
    readonly lines?: LineRange,
  ) {
    super(message);
  }

  /** In other words. */
  retold(message: string): BuildFailure {
    return new BuildFailure(message, this.code, this.status, this.lines);
  }

  /** About those lines, unless it is about others already. */
  at(lines: LineRange | undefined): BuildFailure {
    return this.lines || !lines
      ? this
      : new BuildFailure(this.message, this.code, this.status, lines);
  }
}

/** First and last, from 1. */
export type LineRange = readonly [first: number, last: number];

/** Says of what `work` throws which lines it is about. */
export function placeFailure<T>(lines: LineRange | undefined, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof BuildFailure ? error.at(lines) : error;
  }
}

/** `errors.Wrap`: puts words before the message of what `work` throws. */
export function wrapFailure<T>(words: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    throw error.retold(`${words}: ${error.message}`);
  }
}
