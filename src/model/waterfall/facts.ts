/** The types of a waterfall. Times are virtual microseconds since the run began. */
import type { CallOutcome, CallRecord, ClientCall } from '../../api/index.ts';

/** A task or container, or a node that a command runs on. */
export interface Party {
  /** Without a stack's or project's name: "web.2". */
  readonly name: string;
  readonly node: string;
}

export interface CallRow extends Pick<
  CallRecord,
  'id' | 'parent' | 'host' | 'label' | 'kind' | 'startedAt' | 'endedAt' | 'status'
> {
  /** Undefined for the clients of `chaos traffic`. */
  readonly from: Party | undefined;
  /** Undefined unless a container is known to have accepted the connection. */
  readonly to: Party | undefined;
  /** The destination as the caller named it: "db:6379". */
  readonly target: string;
  /**
   * Undefined while it is open. `lost`: its record is gone, as after a crash, and it ends where it was last
   * seen.
   */
  readonly outcome: CallOutcome | 'lost' | undefined;
  readonly client?: ClientCall;
}

export interface NestedRow extends CallRow {
  readonly depth: number;
}

/** The caller and callee that took the largest part of a request's time. */
export interface LongestWait {
  /** The longest call between them. Time that its callee spent on further calls doesn't count. */
  readonly row: CallRow;
  /** From 0 to 1. */
  readonly share: number;
  /** A call without a known parent, for which that callee waited during most of that time. */
  readonly meanwhile: CallRow | undefined;
}

export interface Waterfall {
  /** The request and the calls that were certainly made for it, each below its parent. */
  readonly rows: readonly [NestedRow, ...NestedRow[]];
  /** The calls without a known parent that its servers started while they worked on it. */
  readonly during: readonly NestedRow[];
  /** A node had already dropped some records of that time. */
  readonly isPartial: boolean;
  readonly wait: LongestWait;
}
