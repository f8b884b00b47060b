/** The types of a waterfall. Times are virtual microseconds since the run began. */
import type { CallOutcome, CallRecord, ClientCall } from '../../api/index.ts';

/** A task or container, or a node that a command runs on. */
export interface Party {
  /** Without a stack's or project's name: "web.2". */
  readonly name: string;
  readonly node: string;
  readonly container: string | undefined;
  /** The same for all replicas: "web". */
  readonly service: string;
}

export interface CallRow
  extends
    Pick<
      CallRecord,
      'id' | 'parent' | 'host' | 'label' | 'kind' | 'startedAt' | 'pause' | 'endedAt' | 'status'
    >,
    Partial<Pick<CallRecord, 'address' | 'port'>> {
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
  /** For the clients of `chaos traffic`: the service that publishes their port. */
  readonly publisher?: string | undefined;
}

export interface NestedRow extends CallRow {
  readonly depth: number;
}

/** One owner's time of one kind. */
export interface Part {
  /**
   * - `delay`: `party`'s packets were held by `chaos delay`, whether it was the caller or the callee.
   * - `link`: a fault of `link` delayed or lost the packets.
   * - `network`: the packets were on their way, and no fault is on record.
   * - `queue`: `party` was working on other requests. Only this is an overload.
   * - `work`: `party` had the request, and wasn't waiting for a call.
   * - `stopped`: `party` was hung, paused or frozen.
   * - `failed`: `call` got an error, and its caller passed that on, or waited to try again.
   * - `unknown`: the caller waited for `call`, whose server has no record or an earlier simulator build's, or
   *   had sent data that may have needed an answer.
   */
  readonly kind: 'delay' | 'link' | 'network' | 'queue' | 'work' | 'stopped' | 'failed' | 'unknown';
  /** Equal for the parts of one service, container, link or outside host. */
  readonly owner: string;
  /** Undefined for `link` and `network`, and if no container is known to have got `call`. */
  readonly party: Party | undefined;
  /** The party's name, or its service's if several replicas share the time, or else the call's target. */
  readonly name: string;
  readonly link?: { readonly from: string; readonly to: string } | undefined;
  readonly us: number;
  /** The call with the longest stretch of that time. */
  readonly call: CallRow;
  /** The calls from the request down to `call`. */
  readonly path: readonly CallRow[];
  /**
   * Set if `path` continues at this server with a call that isn't known to be the request's. With `isQueue`, it is
   * that of a request ahead in the queue. Otherwise it was merely open meanwhile, so the wait for it is inferred.
   */
  readonly via?: { readonly party: Party; readonly isQueue: boolean } | undefined;
}

export interface Account {
  /** They add up to the request's time. The owner with the most comes first. */
  readonly parts: readonly Part[];
  /** The request failed or was slow. */
  readonly isNoticed: boolean;
  /** Undefined if the request was fine, or if no owner has a large share of its time. */
  readonly cause: Part | undefined;
}

export interface Waterfall {
  /** The request and the calls that were certainly made for it, each below its parent. */
  readonly rows: readonly [NestedRow, ...NestedRow[]];
  /** The calls without a known parent that its servers started while they worked on it. */
  readonly during: readonly NestedRow[];
  /** A node had already dropped some records of that time. */
  readonly isPartial: boolean;
  readonly account: Account;
}
