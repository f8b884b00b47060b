/**
 * Trials of a replicated key-value store: what is played, what is recorded, and what was found.
 * Recorded times are the run's virtual times.
 */
import type { ContainerSummary } from './engine-wire.ts';
import type { FailureReason } from './request-spots.ts';
import type { StoreApi } from './store-api.ts';

/** One request that a client sends by itself, with `chaos traffic send`. */
export interface SingleRequest {
  readonly node: string;
  readonly method: string;
  readonly path: string;
  readonly sentAt: number;
  /** When the answer arrived, or the client gave up. */
  readonly endedAt?: number;
  readonly status?: number;
  /** The start of the answer's body, or of an answer that isn't HTTP. */
  readonly answer?: string;
  /** The answer's `Location` header. */
  readonly location?: string;
  /** Set if no HTTP answer came. */
  readonly failure?: FailureReason;
}

export type TrialFault =
  /** With `losesWrites`, the node's files lose what wasn't synced. */
  | { readonly kind: 'crash'; readonly node: string; readonly losesWrites?: boolean }
  | { readonly kind: 'freeze' | 'isolate'; readonly node: string }
  /** The node's wall clock is ahead by `byUs`, which can be negative. */
  | { readonly kind: 'skew'; readonly node: string; readonly byUs: number }
  | { readonly kind: 'cut'; readonly node: string; readonly peer: string }
  | { readonly kind: 'delay'; readonly node: string; readonly peer: string; readonly byUs: number };

export type FaultEvent = TrialFault & {
  readonly atUs: number;
  readonly forUs: number;
  /** The fault waits until the replicas have sent this many more messages. */
  readonly afterMessages?: number | undefined;
  readonly after?: FaultCue | undefined;
};

/** An event of one replica that a fault waits for. */
export type FaultCue =
  /** The node has sent this many more answers to its peer. Without HTTP, every message counts as one. */
  | {
      readonly kind: 'answers';
      readonly node: string;
      readonly peer: string;
      readonly count: number;
    }
  /** The node's container runs again after a crash, and hasn't yet heard from anyone. */
  | { readonly kind: 'restart'; readonly node: string };

export type RequestEvent =
  | { readonly kind: 'write'; readonly atUs: number; readonly node: string; readonly value: string }
  | { readonly kind: 'read'; readonly atUs: number; readonly node: string };

/** A line of a trial. `atUs` counts from the start of the trial. */
export type TrialEvent =
  | RequestEvent
  | FaultEvent
  /** The later events wait until the node's replica is back from a crash. */
  | { readonly kind: 'wait'; readonly atUs: number; readonly node: string }
  /** For the whole trial, only crashed replicas count toward the minority that may be down. */
  | { readonly kind: 'limit'; readonly atUs: 0 };

export interface Trial {
  /** A stored trial's title. */
  readonly title?: string;
  readonly events: readonly TrialEvent[];
}

export interface TrialOrder {
  readonly port: number;
  readonly api?: StoreApi | undefined;
  /** The nodes that run the store. */
  readonly replicas: readonly string[];
  readonly events: readonly TrialEvent[];
  /** How long after healing the final reads count. */
  readonly settleUs: number;
  /** Asks for `TrialRecording.run`. */
  readonly saves?: boolean;
}

/** A client's request. Each node has its own client. After a referral, `node` was asked last. */
export interface StoreRequest extends SingleRequest {
  readonly kind: 'write' | 'read';
  /** `planned`: an event of the trial. `final`: a read after healing. `probe`: about another key. */
  readonly phase: 'planned' | 'final' | 'probe';
  readonly endedAt: number;
  readonly key?: string;
  /** The replicas that redirected the client, or refused because they weren't the leader. */
  readonly referrals?: readonly string[];
  /** A 2xx answer, or one that says that the key is absent. */
  readonly isAnswered: boolean;
  /** The value that was written or returned. Undefined for an absent key, and for a read without an answer. */
  readonly value: string | undefined;
}

/** A message from one node's programs to another's. */
export interface ReplicaMessage {
  /** `connect`: a connection attempt that no data followed. `data`: bytes that aren't HTTP. */
  readonly kind: 'request' | 'answer' | 'connect' | 'data';
  readonly from: string;
  readonly to: string;
  /** The same for all messages of one connection. */
  readonly connection: string;
  readonly sentAt: number;
  /** Undefined if it was lost. */
  readonly arrivedAt: number | undefined;
  readonly method?: string;
  readonly path?: string;
  readonly status?: number;
  /** The start of the body. */
  readonly body: string;
}

/** A trial's own fault, or `replace`: Swarm stopped the node's replica, which answered again at `until`. */
export type PlayedFault = (TrialFault | { readonly kind: 'replace'; readonly node: string }) & {
  readonly from: number;
  readonly until: number;
  /** The files that lost unsynced writes in this crash. */
  readonly lostFiles?: readonly string[];
};

/** A short file, after a program on a replica's node wrote to it. */
export interface WrittenFile {
  readonly node: string;
  readonly at: number;
  readonly path: string;
  readonly text: string;
}

export interface TrialRecording {
  readonly replicas: readonly string[];
  readonly startedAt: number;
  /** When the last fault had ended, and every crashed or replaced replica answered again. */
  readonly healedAt: number;
  readonly endedAt: number;
  /** In the order of sending, like `messages`. */
  readonly requests: readonly StoreRequest[];
  readonly messages: readonly ReplicaMessage[];
  readonly faults: readonly PlayedFault[];
  /** The last round of final reads: one for each replica that answered. */
  readonly finalReads: readonly StoreRequest[];
  /** The last attempt of a request that got no answer within the limit after healing. */
  readonly unanswered: StoreRequest | undefined;
  /** Whether a replica wrote a file in a way that can leave it unsynced, which depends on its language. */
  readonly canLoseWrites?: boolean;
  /** Oldest first. Like `run`, they are recorded only on request. */
  readonly files?: readonly WrittenFile[];
  /** The serialized run, up to `endedAt`. */
  readonly run: string | undefined;
}

/** A broken promise. `unsynced` has the nodes that lost unsynced writes in the trial. */
export type Violation = BrokenPromise & {
  readonly unsynced?: readonly { readonly node: string; readonly files: readonly string[] }[];
};

type BrokenPromise =
  /** No replica returns the acknowledged write, or anything that could be newer. */
  | { readonly kind: 'lost'; readonly write: StoreRequest; readonly reads: readonly StoreRequest[] }
  | { readonly kind: 'disagree'; readonly reads: readonly [StoreRequest, StoreRequest] }
  /** `newer` is the write or read that had ended with a newer value when `read` was sent. */
  | { readonly kind: 'outdated'; readonly read: StoreRequest; readonly newer: StoreRequest }
  /** The read returned a value that nobody wrote. */
  | { readonly kind: 'invented'; readonly read: StoreRequest }
  /** The request failed before the first fault, or kept failing after healing. */
  | { readonly kind: 'refused' | 'not-recovered'; readonly request: StoreRequest };

/** The reason why a trial has no verdict. */
export type Doubt =
  | { readonly kind: 'not-simulated'; readonly node: string; readonly text: string }
  /** Swarm stopped this node's replica, and more than a minority was down. */
  | { readonly kind: 'majority-down'; readonly node: string }
  /** The node's replica didn't fail by itself, and nothing started it again. */
  | { readonly kind: 'not-restarted'; readonly node: string }
  | { readonly kind: 'too-much-work' };

/** The reason why no trial can be played. */
export type StoreProblem =
  | {
      readonly kind: 'replica-count';
      readonly port: number;
      readonly count: number;
      /** The port's service uses the routing mesh, or has a task that failed. */
      readonly cause?: { readonly service: string } & (
        | { readonly kind: 'mesh' }
        | { readonly kind: 'task'; readonly error: string }
      );
    }
  /** A stored trial names a node that has no replica. */
  | { readonly kind: 'no-replica'; readonly node: string }
  /** Without any fault, the request failed, or a read didn't return what `expected` says. */
  | {
      readonly kind: 'bad-answer';
      readonly request: StoreRequest;
      readonly expected?: string;
      readonly api?: StoreApi | undefined;
    }
  /** A folder's store didn't get to run. `reason` is a sentence. */
  | { readonly kind: 'undeployed'; readonly reason: string }
  /** The cluster is too large, real, or runs an older simulator build. */
  | { readonly kind: 'unplayable' }
  | Doubt;

export type TrialResult =
  | { readonly kind: 'played'; readonly recording: TrialRecording }
  | { readonly kind: 'no-verdict'; readonly doubt: Doubt }
  | { readonly kind: 'not-ready'; readonly problem: StoreProblem };

/** The limits of a trial, which the manual states. */
export const TRIAL_LIMITS = {
  minReplicas: 3,
  maxReplicas: 7,
  /** A client's patience with one request. */
  requestUs: 5_000_000,
  /** How long a store may take to answer, at first and after healing. */
  recoveryUs: 60_000_000,
  /** How long a fault waits for its messages. */
  aimUs: 1_000_000,
  /** How long a fault waits for a replica's answers. */
  answerUs: 2_000_000,
  /** How long a trial or a fault waits for a replica that restarts. */
  waitUs: 20_000_000,
  /** The wait before the final reads, unless the promise states one. */
  settleUs: 10_000_000,
} as const;

/** The running containers that publish the port on their node, or else those that use the node's network. */
export function replicasAmong(
  nodes: readonly { readonly name: string; readonly containers: readonly ContainerSummary[] }[],
  port: number,
): { node: string; container: ContainerSummary }[] {
  const matching = (fits: (container: ContainerSummary) => boolean) =>
    nodes.flatMap(({ name, containers }) => {
      const container = containers.find((each) => each.State === 'running' && fits(each));
      return container ? [{ node: name, container }] : [];
    });
  const publishing = matching(({ Ports }) => Ports.some(({ PublicPort }) => PublicPort === port));
  if (publishing.length > 0) return publishing;
  return matching(({ HostConfig }) => HostConfig.NetworkMode === 'host');
}

/** Whether a read returned something older than an acknowledged write that had ended before the read was sent. */
export function misses(
  read: StoreRequest,
  write: StoreRequest,
  requests: readonly StoreRequest[],
): boolean {
  if (write.kind !== 'write' || write.phase !== 'planned' || !write.isAnswered) return false;
  if (write.endedAt >= read.sentAt) return false;
  if (read.value === undefined) return true;
  // A write without an acknowledgment may take effect at any later time.
  const source = requests.find(({ kind, value }) => kind === 'write' && value === read.value);
  return source !== undefined && source.isAnswered && source.endedAt < write.sentAt;
}
