/**
 * Raft messages and log entries. All message kinds share one flat shape, as in etcd-io/raft
 * `raftpb/raft.proto`; unused fields keep their zero value.
 */

/** A member's ID, never reused within a cluster. '' means no member. */
export type RaftId = string;
export const NOBODY: RaftId = '';

/** A membership change. It takes effect when it is applied. */
export interface ConfChange {
  readonly op: 'add' | 'add-learner' | 'remove' | 'update';
  readonly id: RaftId;
  /** Application data that accompanies the change (address, node ID). */
  readonly context: unknown;
}

export interface Entry {
  readonly term: number;
  readonly index: number;
  /** A normal entry without data is the no-op entry that a new leader writes. */
  readonly kind: 'normal' | 'membership';
  readonly data: unknown;
  /** Size of the data, counted against the size limit of an append. */
  readonly bytes: number;
}

/** The voters and learners of a Raft cluster configuration. */
export interface Membership {
  readonly voters: readonly RaftId[];
  readonly learners: readonly RaftId[];
}

export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly membership: Membership;
  /** The application's state. The object is frozen. */
  readonly data: unknown;
}

export type MessageType =
  | 'append'
  | 'append-response'
  | 'vote'
  | 'vote-response'
  | 'pre-vote'
  | 'pre-vote-response'
  | 'heartbeat'
  | 'heartbeat-response'
  | 'snapshot'
  | 'propose'
  | 'transfer-leader'
  | 'timeout-now'
  | 'read-index'
  | 'read-index-response';

export interface RaftMessage {
  readonly type: MessageType;
  readonly from: RaftId;
  readonly to: RaftId;
  readonly term: number;
  /**
   * In an append, the term of the preceding entry. In a vote request, the term of the last entry. In a
   * rejection, the term of the entry at `rejectHint`.
   */
  readonly logTerm: number;
  /**
   * In an append, the index of the preceding entry. In a vote request, the last index. In a response, the
   * index that it refers to.
   */
  readonly index: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly reject: boolean;
  /** The index at which the follower thinks the logs may match. */
  readonly rejectHint: number;
  /** The identifier of a read request, or 'transfer' in the vote requests of a leadership transfer. */
  readonly context: string;
  readonly snapshot: Snapshot | undefined;
}

export const NO_ENTRIES: readonly Entry[] = Object.freeze([]);

/** A mutable message under construction. All fields are present, so every message has the same shape. */
export type MessageDraft = { -readonly [Field in keyof RaftMessage]: RaftMessage[Field] };

/**
 * Creates a message with all other fields at their zero value. The sender fills in those that its kind needs.
 */
export function message(type: MessageType, from: RaftId, to: RaftId, term: number): MessageDraft {
  return {
    type,
    from,
    to,
    term,
    logTerm: 0,
    index: 0,
    entries: NO_ENTRIES,
    commit: 0,
    reject: false,
    rejectHint: 0,
    context: '',
    snapshot: undefined,
  };
}
