/**
 * The inputs and outputs of a simulated node. The simulation loop (sim/) owns time and the network and knows
 * nothing about what a node does. The node (node/) knows only this interface.
 */
import type { WorkloadDelay } from './active-faults.ts';
import type { ApiHead, ApiRequest } from './http.ts';
import type { LookAnswer } from './look.ts';
import type { MessageContent } from './message-content.ts';
import type { Glance, MemberQuery } from './outline.ts';
import type { NodeScreen, ScreenPart } from './screen.ts';
import type { XrayRecord } from './xray.ts';
import type { PlaceholderSettings } from './placeholders.ts';

/** Traffic classes on the LAN. The page colors them; the network model treats them all the same. */
export type Channel = 'raft' | 'gossip' | 'dispatcher' | 'control' | 'request';

/**
 * The purpose of a message. Only messages that the page draws differently from the rest of their channel have
 * a kind.
 */
export type MessageKind =
  | 'vote'
  | 'vote-granted'
  | 'vote-refused'
  /** A rejection of any Raft request other than a vote request. */
  | 'refusal'
  | 'heartbeat'
  | 'heartbeat-answer'
  | 'health-check';

/** One datagram, or one message on a connection, between two nodes. */
export interface Envelope {
  /** IPv4 address on the LAN. Messages to an unknown address get no reply. */
  readonly to: string;
  readonly channel: Channel;
  /** A one- or two-word label for display ("append 58", "heartbeat"). */
  readonly label: string;
  readonly kind?: MessageKind | undefined;
  /** For display only. It names nodes by their addresses. */
  readonly content?: MessageContent | undefined;
  /** Size on the wire, for bandwidth and counters. */
  readonly bytes: number;
  /** The message's content, as plain data. */
  readonly payload: unknown;
}

/** The configuration that a node is created with. Plain data. */
export interface MachineConfig {
  readonly seed: number;
  /** Hostname: node1, node2, ... */
  readonly name: string;
  /** The node's IP address on the LAN, such as 192.168.0.11. */
  readonly address: string;
  /** The prefix length of the LAN's subnet; 24 by default. */
  readonly prefixLength?: number;
  /** If set, the node starts to gossip only after a `gossip-baseline` input. */
  readonly awaitsBaseline?: boolean;
  readonly cpus: number;
  readonly memoryBytes: number;
  /**
   * The set of images on the simulated Docker Hub: the regular ones that the page and `serve` use, or the
   * placeholders that the conformance recordings were made with.
   */
  readonly hub: 'real' | 'stand-in';
  /** The Unix time in microseconds that corresponds to virtual time 0. */
  readonly epochUs: number;
  /** The version that the engine reports. */
  readonly engineVersion: string;
  /** Defaults to 1. Installing another engine doesn't change it. */
  readonly cgroupVersion?: 1 | 2;
  /** Whether the cluster has current image tags and Docker packages (versions/calendar.ts). */
  readonly isCurrent?: boolean;
  /** The time that an engine takes to start a container, if not the default. */
  readonly containerStartUs?: number;
  /** Names and addresses of the nodes on the LAN at startup, for /etc/hosts. */
  readonly hosts?: readonly { readonly name: string; readonly address: string }[];
}

/** A node's inputs. Everything that happens to a node is one of these or one of its own timers. */
export type Input =
  | { readonly kind: 'boot' }
  /**
   * Power loss. Only persisted data survives. With `keepsLink`, every process is killed instead, so the kernel
   * still refuses connections. The recordings of real engines were made that way.
   */
  | { readonly kind: 'power-off'; readonly keepsLink?: true }
  /** After a power loss: the files lose the writes that weren't synced. */
  | { readonly kind: 'lose-unsynced' }
  /** Graceful shutdown: the daemon gets SIGTERM. The node then leaves the network, unless it `keepsLink`. */
  | { readonly kind: 'shutdown'; readonly keepsLink?: true }
  | {
      readonly kind: 'message';
      readonly from: string;
      readonly channel: Channel;
      readonly payload: unknown;
      /** The size in the sender's envelope. */
      readonly bytes?: number;
    }
  /** The host at address `from` has closed its connections, or only those of its Docker daemon. */
  | { readonly kind: 'reset'; readonly from: string; readonly daemonOnly?: boolean }
  | {
      readonly kind: 'terminal-open';
      readonly terminal: string;
      readonly cols: number;
      readonly rows: number;
    }
  | { readonly kind: 'terminal-data'; readonly terminal: string; readonly data: string }
  | {
      readonly kind: 'terminal-resize';
      readonly terminal: string;
      readonly cols: number;
      readonly rows: number;
    }
  | { readonly kind: 'terminal-close'; readonly terminal: string }
  | { readonly kind: 'api-request'; readonly call: string; readonly request: ApiRequest }
  | { readonly kind: 'api-data'; readonly call: string; readonly data: Uint8Array }
  | { readonly kind: 'api-close-input'; readonly call: string }
  | { readonly kind: 'api-hang-up'; readonly call: string }
  /**
   * Runs a command line with `sh -c` and no terminal, the same way that the conformance tests' commands were
   * recorded on real Docker.
   */
  | {
      readonly kind: 'exec';
      readonly exec: string;
      readonly command: string;
      readonly stdin: string;
      /** If set, runs the command on a terminal of this size. */
      readonly tty?: { readonly cols: number; readonly rows: number };
    }
  /** Sends SIGKILL to everything that an `exec` started. Its exit is reported afterward. */
  | { readonly kind: 'exec-kill'; readonly exec: string }
  | {
      readonly kind: 'write-file';
      readonly path: string;
      readonly data: Uint8Array;
      readonly mode: number;
    }
  | { readonly kind: 'persisted'; readonly write: number }
  | { readonly kind: 'computed'; readonly computation: number; readonly result: unknown }
  | {
      readonly kind: 'chaos-result';
      readonly chaos: number;
      readonly text: string;
      readonly exitCode: number;
      /** True if more output will follow, in which case the `chaos` command polls again. */
      readonly more?: boolean;
    }
  /**
   * A record that was published outside the cluster, such as a change to the Hub's contents. Every node
   * receives it, whether powered on or off.
   */
  | { readonly kind: 'published'; readonly record: unknown }
  /** Asks for the node's own gossip records, which it returns in an output of the same kind. */
  | { readonly kind: 'gossip-report' }
  /** The gossip records of all nodes of a swarm that the simulation loop has formed. */
  | { readonly kind: 'gossip-baseline'; readonly reports: readonly unknown[] }
  | { readonly kind: 'add-interface'; readonly name: string; readonly address: string }
  /** A fault inside the node: a slow or full disk, clock skew, or a killed container. */
  | { readonly kind: 'fault'; readonly fault: MachineFault };

export type MachineFault =
  | { readonly kind: 'placeholders'; readonly settings: PlaceholderSettings }
  | { readonly kind: 'disk-full'; readonly on: boolean }
  | { readonly kind: 'clock-skew'; readonly skewUs: number }
  | { readonly kind: 'kill-container'; readonly container: string; readonly oom: boolean }
  /** Stops or continues every process of a container, without the engine's knowledge. */
  | { readonly kind: 'hang-container'; readonly container: string; readonly on: boolean }
  /** Delays what these containers send. */
  | { readonly kind: 'workload-delays'; readonly delays: readonly WorkloadDelay[] }
  /** Changes the time that the engine takes to start a container; 0 restores the scenario's. */
  | { readonly kind: 'container-start'; readonly us: number }
  /** Fires a manager's election timer now. */
  | { readonly kind: 'election-timeout' }
  | { readonly kind: 'heartbeat-timeout' }
  /** Fires a gossip timer now. `address` selects the member to probe, or the suspect. */
  | { readonly kind: 'probe-timeout' | 'suspicion-timeout'; readonly address: string | undefined }
  /** Changes the manager's shortest election timeout. One tick is one second. */
  | { readonly kind: 'election-ticks'; readonly ticks: number }
  /** Changes the number of peers that the node gossips to in each round. */
  | { readonly kind: 'gossip-fanout'; readonly peers: number }
  /** The network drops this inbound traffic, such as "4789/udp" or "esp". */
  | { readonly kind: 'blocked-ports'; readonly traffic: readonly string[] }
  /** The largest packet that the network carries to or from the node; 0 for no limit. */
  | { readonly kind: 'path-mtu'; readonly bytes: number }
  | { readonly kind: 'registry-down'; readonly on: boolean }
  /** The Hub rejects pulls from clients that aren't logged in. */
  | { readonly kind: 'registry-limit'; readonly on: boolean };

/**
 * Asks the host (the browser or Node.js) to compute the SHA-256 of some contents, each given in chunks. Only
 * the host can use the CPU's SHA instructions. The result is `readonly Uint8Array[]`.
 */
export interface HashJob {
  readonly contents: readonly (readonly Uint8Array[])[];
}

/**
 * A node's request for archives of installable packages ("packs"), which ship alongside the simulator build.
 * Each archive's name ends with a digest of its contents, so the result is deterministic. The result is a
 * `PacksAnswer`.
 */
export interface PacksJob {
  readonly packs: readonly string[];
}

/**
 * Asks the host (the browser or Node.js) to load a lazy-loaded part of the simulator's code. The result is a
 * `LoadAnswer`.
 */
export interface LoadJob {
  readonly load: string;
}
export type LoadAnswer = true | Missing;

/**
 * A nondeterministic result from the host (the browser or Node.js), such as a download. It is recorded with
 * the run, so that a replay gets the same result.
 */
export interface KeptAnswer {
  readonly isKept: true;
}

/** A result that reports what the host (the browser or Node.js) couldn't provide to the node, and why. */
export interface Missing extends KeptAnswer {
  readonly missing: string;
  readonly why: string;
}

/**
 * Asks the host (the browser or Node.js) to send requests to external package registries that the user named.
 * The host may refuse.
 */
export interface FetchJob {
  /** The URLs to request. */
  readonly fetch: readonly string[];
  /** Accepted media types, as in the HTTP header. */
  readonly accept: string;
  /**
   * Whether to read the response as text or bytes. Older simulator builds omit this, in which case the
   * content type decides.
   */
  readonly as?: 'text' | 'bytes';
}
export type FetchAnswer = Fetched | Missing;

export interface Fetched extends KeptAnswer {
  /** The responses, in the same order as the requested URLs. */
  readonly fetched: readonly FetchedFile[];
}

export interface FetchedFile {
  /** HTTP status; 0 if there was no response. */
  readonly status: number;
  readonly data: string | Uint8Array;
  readonly contentType?: string;
  /** The final URL, if the request was redirected. */
  readonly url?: string;
  /** The Unix time at which a rate limit ends. */
  readonly retryAtMs?: number;
}

/**
 * The contents of the requested packs (archives of npm packages), in the order requested, or a report that
 * they are missing.
 */
export type PacksAnswer = readonly Uint8Array[] | Missing;

/** A node's outputs: the events and requests that it passes to the simulation loop. */
export type Output =
  | { readonly kind: 'send'; readonly envelope: Envelope; readonly cause: number }
  | {
      readonly kind: 'terminal';
      readonly terminal: string;
      readonly data: string;
      readonly cause: number;
    }
  | { readonly kind: 'terminal-closed'; readonly terminal: string; readonly cause: number }
  | {
      readonly kind: 'api-head';
      readonly call: string;
      readonly head: ApiHead;
      readonly cause: number;
    }
  | {
      readonly kind: 'api-data';
      readonly call: string;
      readonly data: Uint8Array;
      readonly cause: number;
    }
  | { readonly kind: 'api-end'; readonly call: string; readonly cause: number }
  | {
      readonly kind: 'exec-output';
      readonly exec: string;
      readonly stream: 'stdout' | 'stderr';
      readonly data: string;
      readonly cause: number;
    }
  | {
      readonly kind: 'exec-exit';
      readonly exec: string;
      readonly exitCode: number;
      readonly cause: number;
    }
  /** Requests a durable write of `bytes`. A `persisted` input follows when it completes. */
  | {
      readonly kind: 'persist';
      readonly write: number;
      readonly bytes: number;
      readonly cause: number;
    }
  | {
      readonly kind: 'compute';
      readonly computation: number;
      readonly job: unknown;
      readonly cause: number;
    }
  /** A `chaos` command typed in a terminal. */
  | {
      readonly kind: 'chaos';
      readonly chaos: number;
      readonly line: string;
      readonly cause: number;
    }
  /** `edit FILE` was run in the given terminal. The web page responds by opening the file in its editor. */
  | {
      readonly kind: 'edit';
      readonly terminal: string;
      /** The file's absolute path. */
      readonly path: string;
      readonly cause: number;
    }
  /** Adds or removes an extra LAN address for this node (a container's own address). */
  | {
      readonly kind: 'address';
      readonly address: string;
      readonly held: boolean;
      readonly cause: number;
    }
  /**
   * Publishes a record, such as a change to the simulated Docker Hub's contents. The simulation loop stores
   * the record and sends it to all nodes.
   */
  | { readonly kind: 'publish'; readonly record: unknown; readonly cause: number }
  /**
   * Reports that this node's Docker daemon has started (`on`), or has stopped gracefully or failed to start.
   * Despite the name `power`, the node itself may still be running. Peers get connection resets while the
   * daemon is down.
   */
  | { readonly kind: 'power'; readonly on: boolean; readonly cause: number }
  | { readonly kind: 'gossip-report'; readonly report: unknown; readonly cause: number }
  | { readonly kind: 'xray'; readonly record: XrayRecord; readonly cause: number };

/** One simulated node as the simulation loop runs it: a pure step function. */
export interface Machine {
  readonly config: MachineConfig;
  /** The earliest time at which the node has work of its own to do; Infinity if it has none. */
  nextAt(): number;
  /**
   * Processes one input at time `now` or, without an input, runs the one internal event that is due at `now`.
   * `cause` is the ID of the external input that led to this step, or 0 if none did. `now` is never earlier
   * than in the previous step.
   */
  step(now: number, input: Input | undefined, cause: number): Output[];
  /**
   * Called when the simulator's own code fails during a step. The node powers off and reports the crash until
   * it boots again.
   */
  crash?(now: number, message: string): Output[];
  /**
   * The node's state as the page shows it. This call sends nothing, consumes no randomness and changes
   * nothing. If `parts` is given, only those parts of the state are filled in.
   */
  observe(parts?: readonly ScreenPart[]): NodeScreen;
  /** Like `observe`, but cheap enough to call on thousands of nodes. Undefined if the daemon isn't running. */
  glance?(member?: MemberQuery): Glance | undefined;
  /**
   * Returns cheap-to-read values that change whenever the given part of the node's displayed state does, so
   * that callers can skip reading an unchanged part. Undefined means that the part may have changed. For the
   * 'engine' part, changes that emit no Docker event, such as a container's uptime, aren't detected.
   */
  revision?(part: ScreenPart): readonly unknown[] | undefined;
  /** Answers one query from the page synchronously, without changing the node's state. */
  look?(request: ApiRequest, now: number): LookAnswer;
  /** The names of the containers that `chaos hang` has suspended, if there are any. */
  hungContainers?(): readonly string[] | undefined;
  /** Returns an independent copy that behaves identically. */
  clone(): Machine;
}
