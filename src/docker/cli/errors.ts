/**
 * The only error that a command throws (docker/cli: both cli.StatusError and plain errors). program.ts
 * catches it, prints its message and a newline to stderr, and exits with its code.
 */
import { refusalText, type FatalReason, type SwarmRefusal } from '../../api/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';

export class CliError extends Error {
  readonly exitCode: number;
  /** The HTTP status, if the error came from a daemon. */
  readonly status: number | undefined;
  override readonly name = 'CliError';
  /** The reason as data, for code that can't make system calls. */
  evidence: FatalReason | undefined;

  constructor(message: string, exitCode = 1, status?: number) {
    super(message);
    this.exitCode = exitCode;
    this.status = status;
  }

  because(evidence: FatalReason): this {
    this.evidence = evidence;
    return this;
  }
}

/** The engine couldn't be reached. */
export class ConnectionError extends CliError {}

/** One of swarm mode's rules, which the client applies itself. */
export class RefusalError extends CliError {
  readonly refusal: SwarmRefusal;

  constructor(refusal: SwarmRefusal, prefix = '') {
    super(prefix + refusalText(refusal));
    this.refusal = refusal;
  }
}

/** Records the rule as evidence, because no daemon sees the request. */
export function* refused(refusal: SwarmRefusal, prefix = ''): Sys<CliError> {
  yield* sys.evidence({ kind: 'client-refused', refusal });
  return new RefusalError(refusal, prefix);
}

/**
 * If there are any messages, throws one error that lists them, one per line, like `strings.Join(errs, "\n")`.
 */
export function failAll(messages: readonly string[]): void {
  if (messages.length > 0) throw new CliError(messages.join('\n'));
}

/** The error for a feature of the real client that is not simulated. */
export function notSimulated(what: string): CliError {
  return new CliError(`not simulated: ${what}`, 125);
}

/**
 * Runs `work` and returns its result, or undefined if it throws a CliError. Used for requests whose failure
 * should not fail the command.
 */
export function* ifPossible<T>(work: Sys<T>): Sys<T | undefined> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof CliError) return undefined;
    throw error;
  }
}

/** Returns the message of a CliError. Rethrows any other error. */
export function messageOf(error: unknown): string {
  if (error instanceof CliError) return error.message;
  throw error;
}
