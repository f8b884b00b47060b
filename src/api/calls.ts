/**
 * Calls between programs, as each node's kernel sees them on its sockets. A *call* is one request and the first
 * byte of its answer. Its ID is the connection's flow and the offset of the request's first byte, which both ends
 * derive, so packets carry nothing extra. Health checks and Docker's own connections make no calls.
 */
import type { HopRecord } from './hops.ts';
import type { RequestOutcome } from './net-evidence.ts';
import type { RequestFailure } from './request-report.ts';
import type { Segment } from './net-wire.ts';

/** The number of ended calls that a node keeps, of those that it made and of those that it served. */
export const CALLS_MAX = 512;
/** The number of holds that a node keeps, and that the network keeps for all links. */
const HOLDS_MAX = 2048;
/** The prefix of the flows of `chaos traffic`. A node's flows start with the node's name. */
export const CLIENT_FLOWS = 'client/';

export const flowOfCall = (id: string): string => id.replace(/@\d+$/, '');

/** `ended`: the connection closed, and the protocol isn't known to answer. `http` is a status of 500 or more. */
export type CallOutcome = 'answered' | 'ended' | RequestOutcome;

export const isFailedCall = (outcome: CallOutcome | undefined): outcome is RequestOutcome =>
  outcome !== undefined && outcome !== 'answered' && outcome !== 'ended';

/** Without `endedAt`, it still lasts. */
export interface Span {
  readonly startedAt: number;
  readonly endedAt?: number | undefined;
}

/** A call as its client saw it. Without `endedAt`, it is still open. */
export interface CallRecord {
  readonly id: string;
  /** The ID of the caller's container; undefined for a command on a node. */
  readonly container: string | undefined;
  readonly program: string;
  readonly isByCommand: boolean;
  /** The name that the client looked up, or else the address. */
  readonly host: string;
  /** Empty if the lookup failed. The port is then 0. */
  readonly address: string;
  readonly port: number;
  /** Such as "GET /orders" or "SELECT", never with arguments. Undefined before the request, or if unknown. */
  readonly label: string | undefined;
  /**
   * `setup` opens a session, such as a login. `blocking` is meant to wait, such as BLPOP. `unknown` is data of a
   * protocol that may never answer.
   */
  readonly kind: 'request' | 'setup' | 'blocking' | 'unknown';
  /** The ID of the call that the caller was serving. Undefined if there was none, or if it is unknown. */
  readonly parent: string | undefined;
  readonly startedAt: number;
  /** For a call that began with its connection: from when that was ready until the caller sent the request. */
  readonly pause?: Span | undefined;
  readonly endedAt: number | undefined;
  readonly outcome: CallOutcome | undefined;
  /** The HTTP status of the answer. */
  readonly status: number | undefined;
}

/** A call as the container that got it saw it. Most requests of `chaos traffic` have only this record. */
export interface ServedRecord {
  readonly id: string;
  readonly container: string;
  /** The ID of the caller's container, if it has one. */
  readonly caller: string | undefined;
  readonly label: string | undefined;
  /** When its first byte arrived, whether or not the program read it. */
  readonly startedAt: number;
  /** When the program first read from it. */
  readonly readAt?: number | undefined;
  /** The container ran, or waited for a CPU, during most of the call. */
  readonly isBusy?: boolean;
  /** The container's latest hang or pause during the call. */
  readonly stop?: Span | undefined;
  /** When the client's connection broke. The server may still work on the call. */
  readonly abandonedAt: number | undefined;
  readonly endedAt: number | undefined;
  readonly isAnswered: boolean;
  readonly status: number | undefined;
}

/** A request of `chaos traffic` as its client saw it. */
export interface ClientCall {
  readonly id: string;
  readonly entry: string;
  readonly port: number;
  readonly label: string | undefined;
  /** It was sent with `chaos traffic send`. */
  readonly isSingle: boolean;
  readonly startedAt: number;
  readonly endedAt: number | undefined;
  readonly status: number | undefined;
  /** Earlier simulator builds have only the reason and the sentence. */
  readonly failure: RequestFailure | Pick<RequestFailure, 'reason' | 'why'> | undefined;
  readonly hops: readonly (HopRecord & { readonly at: number; readonly node: string })[];
}

/** The time for which a packet was held up. One that was dropped has no `endedAt`. */
export type Hold = Span & { readonly flow: string } &
  /** `delay`: `chaos delay` of its sender. The others: a full accept queue, of a running or a stopped server. */
  (
    | { readonly by: 'delay' | 'backlog' | 'stop'; readonly container: string }
    /** A fault of the link from one node to another. */
    | { readonly by: 'link'; readonly from: string; readonly to: string }
  );

/** The latest holds of the packets that a call waits for: handshakes and data. */
export class HoldLog {
  private readonly holds = new Map<string, Hold>();
  private shown: Readonly<Record<string, Hold>> | undefined;

  /** `place` names the sender or the link. A connection's first packet is no segment. */
  add(hold: Hold, place: string, segment?: Segment): void {
    if (segment && (segment.kind === 'data' ? !segment.data.length : segment.kind !== 'accepted'))
      return;
    const { holds } = this;
    const key = `${hold.flow} ${place} ${segment?.kind === 'data' ? segment.seq : (segment?.kind ?? '')}`;
    // A call waits only for the first copy of a packet that is sent again.
    if (holds.has(key)) return;
    if (holds.set(key, Object.freeze(hold)).size > HOLDS_MAX)
      holds.delete(holds.keys().next().value!);
    this.shown = undefined;
  }

  /** The result keeps its identity until there is a new hold. */
  read(): Readonly<Record<string, Hold>> {
    return (this.shown ??= Object.freeze(Object.fromEntries(this.holds)));
  }
}

/** A node's open calls, and its latest ended ones, by ID. */
export interface CallLogScreen {
  readonly made: Readonly<Record<string, CallRecord>>;
  readonly served: Readonly<Record<string, ServedRecord>>;
  /** Earlier simulator builds record no holds, and neither `pause`, `readAt`, `isBusy` nor `stop`. */
  readonly holds?: Readonly<Record<string, Hold>>;
}

export type CallLife = Pick<CallRecord, 'id' | 'startedAt' | 'endedAt' | 'outcome'>;

/** The calls from one container, or from a node's commands, to one name and port. */
export interface CallEdge extends Pick<CallRecord, 'container' | 'host' | 'address' | 'port'> {
  /** When the latest call started or ended. */
  readonly lastAt: number;
  /** Calls per second, over the last few whole seconds. */
  readonly rate: number;
  /** The answers in those seconds and since, and the sum of their times. */
  readonly answered: number;
  readonly answerUs: number;
  /** The time of the latest answer, however long ago it came. */
  readonly lastAnswerUs: number | undefined;
  /** The outcome of the latest call that was answered or failed. */
  readonly lastOutcome: CallOutcome | undefined;
  /** The number of calls that have been open for `WAITING_US`, and aren't meant to wait. */
  readonly waiting: number;
  /** The oldest `HANDFUL` of those, and the calls of the last `TRAVEL_US`, of which answered ones are sampled. */
  readonly lives: readonly CallLife[];
  /** For each outcome, the failures since the last gap of `BADGE_US`. `id` is the latest call's. */
  readonly failures: readonly CallFailures[];
}

export interface CallFailures {
  readonly outcome: RequestOutcome;
  readonly status: number | undefined;
  readonly count: number;
  readonly lastAt: number;
  readonly id: string;
}
