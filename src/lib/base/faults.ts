/**
 * Faults of our own code that were contained: one program, one request or one machine ended, and the rest
 * went on. None of them is hidden. The page gets a record, and whoever runs clusters in this process
 * (tests, recordings, fuzzers) can ask for all of them here and has to fail if there are any.
 */
import type { Runtime } from './runtime';

/** What ended, the smallest part that the fault could reach. */
export type FaultScope = 'program' | 'request' | 'machine' | 'view';

/** For the X-ray, so it is part of the run and has to be the same in every browser: no stack. */
export interface FaultRecord {
  readonly kind: 'fault';
  readonly scope: FaultScope;
  /** "mysql (pid 12)", "POST /build", "node2" */
  readonly where: string;
  readonly message: string;
}

export interface ContainedFault extends FaultRecord {
  readonly stack: string;
}

/** Kept for those who ask; the count goes on. */
const KEPT = 100;
let kept: ContainedFault[] = [];
let count = 0;

/** Each engine words its own errors differently. A run must not, so it shows only their names. */
export function faultMessage(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  if (!/^(?:Type|Range|Syntax|Reference|URI|Internal)Error$/.test(thrown.name))
    return thrown.message;
  return /call stack|recursion/i.test(thrown.message) ? 'nested too deeply' : thrown.name;
}

/** The engine's own words, for tests and fuzzers. */
function fullMessage(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  return thrown.cause instanceof Error ? fullMessage(thrown.cause) : thrown.message;
}

/** Writes down a fault that was contained. Without a runtime no page learns of it. */
export function noteFault(
  runtime: Runtime | undefined,
  scope: FaultScope,
  where: string,
  thrown: unknown,
): FaultRecord {
  const record: FaultRecord = { kind: 'fault', scope, where, message: faultMessage(thrown) };
  count++;
  const stack = thrown instanceof Error ? (thrown.stack ?? '') : '';
  if (kept.length < KEPT) kept.push({ ...record, message: fullMessage(thrown), stack });
  runtime?.report(record);
  return record;
}

/** All faults that were contained in this process since the last call, and how many there were. */
export function takeFaults(): {
  readonly count: number;
  readonly faults: readonly ContainedFault[];
} {
  const taken = { count, faults: kept };
  kept = [];
  count = 0;
  return taken;
}
