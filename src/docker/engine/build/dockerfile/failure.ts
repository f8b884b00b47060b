/**
 * Build failures. A step throws one, and the build catches it and responds with Docker's error (a plain Go
 * error, or `jsonmessage.JSONError` with a code for a failed RUN).
 */
import type { EvidenceFact, FatalReason } from '../../../../api/index.ts';

export class BuildFailure extends Error {
  /** The exit code of the failed RUN instruction, which the API reports in `errorDetail`. */
  readonly code: number | undefined;
  /** The HTTP status to use if the response has not started yet. */
  readonly status: number;
  /** The Dockerfile lines that the error refers to. */
  readonly lines: LineRange | undefined;
  readonly reason: FatalReason | undefined;
  override readonly name = 'BuildFailure';
  constructor(
    message: string,
    code?: number,
    status = 500,
    lines?: LineRange,
    reason?: FatalReason,
  ) {
    super(message);
    this.code = code;
    this.status = status;
    this.lines = lines;
    this.reason = reason;
  }

  because(reason: FatalReason | undefined): BuildFailure {
    return new BuildFailure(this.message, this.code, this.status, this.lines, reason);
  }

  asEvidence(tags: readonly string[]): EvidenceFact {
    return {
      kind: 'build-failed',
      tags,
      lines: this.lines,
      message: this.message,
      reason: this.reason,
    };
  }

  /** Returns a copy of this failure with a different message. */
  withWording(message: string): BuildFailure {
    return new BuildFailure(message, this.code, this.status, this.lines, this.reason);
  }

  /** Returns the failure with `lines` as its location in the Dockerfile, unless it already has a location. */
  at(lines: LineRange | undefined): BuildFailure {
    return this.lines || !lines
      ? this
      : new BuildFailure(this.message, this.code, this.status, lines, this.reason);
  }
}

/** First and last line numbers, 1-based. */
export type LineRange = readonly [first: number, last: number];

/** Runs `work`, and attaches this range of Dockerfile lines to any build failure that it throws. */
export function placeFailure<T>(lines: LineRange | undefined, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof BuildFailure ? error.at(lines) : error;
  }
}

/** Adds a prefix to the message of any failure that `work` throws, like `errors.Wrap` in Docker's Go code. */
export function wrapFailure<T>(words: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    throw error.withWording(`${words}: ${error.message}`);
  }
}
