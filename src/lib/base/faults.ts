/**
 * Reporting of internal simulator errors (faults). A fault terminates one program, request or node, and the
 * rest keeps running. Every fault is reported to the page. Code that runs clusters in this process (tests,
 * recordings, fuzzers) can collect all faults here and must fail if there are any.
 */
import { NotLoaded } from './deferred.ts';
import type { Runtime } from './runtime.ts';

/**
 * The scope that was terminated after an internal simulator error: the smallest one that isolates the error.
 */
export type FaultScope = 'program' | 'request' | 'machine' | 'view';

/**
 * A description of an internal error, for display on the page. It has no stack trace, because those differ
 * between browsers and would make the run nondeterministic.
 */
export interface FaultRecord {
  readonly kind: 'fault';
  readonly scope: FaultScope;
  /** Where the fault occurred, such as "mysql (pid 12)", "POST /build" or "node2". */
  readonly where: string;
  readonly message: string;
}

export interface ContainedFault extends FaultRecord {
  readonly stack: string;
}

/** The maximum number of caught simulator errors to keep; later ones are only counted. */
const KEPT = 100;
let kept: ContainedFault[] = [];
let count = 0;

/**
 * The message to show for a fault. Each JavaScript engine words built-in errors such as TypeError differently,
 * so their text is left out to keep runs deterministic.
 */
export function faultMessage(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  if (!/^(?:Type|Range|Syntax|Reference|URI|Internal)Error$/.test(thrown.name))
    return thrown.message;
  return /call stack|recursion/i.test(thrown.message) ? 'nested too deeply' : thrown.name;
}

/** The JavaScript engine's own message, for tests and fuzzers. */
function fullMessage(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  return thrown.cause instanceof Error ? fullMessage(thrown.cause) : thrown.message;
}

/** An error's message and stack trace, for a bug report. In Firefox and Safari, `stack` lacks the message. */
export function withStack(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  const { name, message, stack = '' } = thrown;
  return stack.startsWith(name) ? stack : `${name}: ${message}\n${stack}`;
}

/** Records a fault that was caught and contained. If `runtime` is undefined, the page is not notified. */
export function noteFault(
  runtime: Runtime | undefined,
  scope: FaultScope,
  where: string,
  thrown: unknown,
): FaultRecord {
  if (thrown instanceof NotLoaded) throw thrown;
  const record: FaultRecord = { kind: 'fault', scope, where, message: faultMessage(thrown) };
  count++;
  const stack = thrown instanceof Error ? (thrown.stack ?? '') : '';
  if (kept.length < KEPT) kept.push({ ...record, message: fullMessage(thrown), stack });
  runtime?.report(record);
  return record;
}

/**
 * Returns the internal simulator errors that were caught in this process since the last call, and their
 * count.
 */
export function takeFaults(): {
  readonly count: number;
  readonly faults: readonly ContainedFault[];
} {
  const taken = { count, faults: kept };
  kept = [];
  count = 0;
  return taken;
}
