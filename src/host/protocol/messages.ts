/**
 * Types of all messages that cross a worker boundary. Streams (terminals, API exchanges, updates) are sent as
 * batches of raw messages over their own port; `ClusterControl` is called over another port.
 */
import type {
  CommandTrace,
  ApiHead,
  ApiRequest,
  Glance,
  LookAnswer,
  MachineConfig,
  MemberQuery,
  Protocol,
} from '../../api/index.ts';
import type { NodeResult, NodeWork, Scenario } from '../../sim/loop/index.ts';
import type {
  ClockState,
  ClusterUpdate,
  Refusals,
  RunPart,
  SeekWay,
  Speed,
  Topic,
} from './cluster-host.ts';
import type { ForkNews, ForkRecording, ForkRequest } from './fork-data.ts';
import type { Patch } from './patch.ts';
import type { Question, Reply } from '../sources/questions.ts';
import type {
  BackgroundResult,
  BackgroundStep,
  SandboxStep,
  SentSandboxState,
} from './sandbox-data.ts';
import type { Observation, ScreenPatch } from './screens.ts';
import type { TerminalText } from './terminal-log.ts';

/**
 * Version of the message format. Each release keeps its simulator build, and later pages still talk to it. So
 * any change here, or in the types referenced here, must increment this number and be translated in
 * older/messages.ts, unless it only adds an optional field. tools/archive-release.ts reads the number from
 * the source text.
 */
export const MESSAGES = 2;

/** In real mode, the guide runs a lab's scripts in hidden shells. What they run isn't the user's doing. */
export type TerminalPurpose = 'check' | 'setup';

/** From the page to the cluster. */
export type ToCluster =
  | {
      readonly kind: 'terminal-open';
      readonly node: string;
      readonly terminal: string;
      readonly cols: number;
      readonly rows: number;
      readonly purpose?: TerminalPurpose | undefined;
    }
  | {
      readonly kind: 'terminal-data';
      readonly node: string;
      readonly terminal: string;
      readonly data: string;
    }
  | {
      readonly kind: 'terminal-resize';
      readonly node: string;
      readonly terminal: string;
      readonly cols: number;
      readonly rows: number;
    }
  | { readonly kind: 'terminal-close'; readonly node: string; readonly terminal: string }
  /**
   * Flow control: the page has drawn `length` characters of the terminal's output. This message isn't
   * recorded as an input of the run; it only lets the simulation continue.
   */
  | {
      readonly kind: 'terminal-drawn';
      readonly node: string;
      readonly terminal: string;
      readonly length: number;
    }
  /** Flow control: the answer to `draw`. It isn't an input either. */
  | { readonly kind: 'drawn' }
  | {
      readonly kind: 'api-request';
      readonly node: string;
      readonly call: string;
      readonly request: ApiRequest;
    }
  | {
      readonly kind: 'api-data';
      readonly node: string;
      readonly call: string;
      readonly data: Uint8Array;
    }
  | { readonly kind: 'api-close-input'; readonly node: string; readonly call: string }
  /**
   * The response to a `fetch` message. The message itself isn't logged as an input; instead, the node that
   * made the request records the response in the run.
   */
  | {
      readonly kind: 'fetched';
      readonly fetch: number;
      readonly answer: Reply;
    }
  | { readonly kind: 'api-hang-up'; readonly node: string; readonly call: string };

/** An update that carries patches to the nodes' displayed state, before the page has applied them. */
export interface RawUpdate extends Omit<
  ClusterUpdate,
  'screens' | 'links' | 'faults' | 'requests' | 'outline' | 'notices' | 'commands' | 'linkHolds'
> {
  readonly patches: readonly ScreenPatch[];
  /** The topics that were read for this update; by default, all. */
  readonly topics?: readonly Topic[] | undefined;
  /** The state of the network links; undefined if none changed. */
  readonly links: ClusterUpdate['links'] | undefined;
  readonly faults?: ClusterUpdate['faults'] | 'unchanged';
  readonly requests?: ClusterUpdate['requests'] | 'unchanged';
  readonly notices?: ClusterUpdate['notices'] | 'unchanged';
  readonly linkHolds?: ClusterUpdate['linkHolds'] | 'unchanged';
  /** The command traces, with only the ID of each unchanged one; undefined if none changed. */
  readonly commands?: readonly (CommandTrace | number)[] | undefined;
  /**
   * The changes to a large cluster's summary. If this is set, the summary lists the nodes and the `nodes`
   * field is empty.
   */
  readonly outline?: Patch | 'unchanged' | undefined;
}

/** From the cluster to the page. */
export type FromCluster =
  | { readonly kind: 'terminal'; readonly terminal: string; readonly data: string }
  | { readonly kind: 'terminal-closed'; readonly terminal: string }
  /**
   * Asks the page to open a file in the editor. Sent when `edit FILE` runs in this terminal, but only if the
   * page's user entered the command, not if a saved run is being replayed.
   */
  | {
      readonly kind: 'edit';
      readonly terminal: string;
      readonly path: string;
      /**
       * True if the edit request was found in terminal output, which is how release 752ef0b sends it. Any
       * program could have printed it, so the page must check that the user really typed an `edit` command.
       */
      readonly isPrinted?: boolean;
    }
  /**
   * A node requests data from an external package registry. The cluster is paused until the `fetched` message
   * delivers the response.
   */
  | { readonly kind: 'fetch'; readonly fetch: number; readonly job: Question }
  | { readonly kind: 'api-head'; readonly call: string; readonly head: ApiHead }
  | { readonly kind: 'api-data'; readonly call: string; readonly data: Uint8Array }
  | { readonly kind: 'api-end'; readonly call: string }
  | { readonly kind: 'update'; readonly update: RawUpdate }
  /** Asks the page to answer with `drawn` when it has drawn the updates so far (update-gate.ts). */
  | { readonly kind: 'draw' }
  /** A cluster-wide notice for the page to show; '' clears it. */
  | { readonly kind: 'notice'; readonly text: string; readonly offline?: boolean }
  /** The cluster was rewound to this time and continues from there. */
  | { readonly kind: 'rewound'; readonly at: number }
  /** The seek has reached this time. */
  | { readonly kind: 'seek-progress'; readonly at: number }
  /**
   * The seek has finished. The message carries the terminals' contents and the sequence number of the run's
   * last Engine API call.
   */
  | {
      readonly kind: 'arrived';
      readonly terminals: readonly TerminalText[];
      readonly lastCall: number;
    }
  /** A replay diverged from the saved run at about this time. */
  | { readonly kind: 'strayed'; readonly at: number }
  /** A dry run or a fork is still running, and its copy of the cluster has advanced by this much. */
  | { readonly kind: 'copy-progress'; readonly elapsedUs: number; readonly fork?: ForkNews }
  /** New input in the past branched the run. Carries the abandoned run, in `serializeRun` format. */
  | { readonly kind: 'way-left'; readonly run: string; readonly at: number }
  | { readonly kind: 'failure'; readonly message: string };

/** Options for running a cluster. */
export interface ClusterPlan {
  readonly scenario: Scenario;
  readonly speed: Speed;
  readonly paused: boolean;
  /** Number of workers that share the nodes; 0 means one per node. */
  readonly workers: number;
  /** Name of the simulator build, which is recorded in saved runs. Archived builds read this field. */
  readonly machines?: string;
  /** If set, no node starts until a saved run is loaded, since that run defines its own nodes. */
  readonly awaitsRun?: boolean;
  /** If set, no snapshots are taken, so a rewind replays the run from its start. */
  readonly skipsSnapshots?: boolean;
  /** If set, `traceHash` is unavailable, which saves time on a single worker. */
  readonly skipsTraceHash?: boolean;
  /** If set, an update is sent only when the page has drawn the last one. */
  readonly awaitsDrawing?: boolean;
  /** If set, `runTo` sends one update when it arrives, and none on the way. */
  readonly reportsAtStops?: boolean;
  /**
   * If set, the page is notified whenever a node loads simulator code or a package archive. Requires
   * `workers: 1`.
   */
  readonly reportsLoads?: boolean;
  /** The topics that updates carry; by default, all. */
  readonly topics?: readonly Topic[] | undefined;
}

/** The default timeout of a dry run, in virtual time. */
export const ATTEMPT_US = 20_000_000;

export interface ExecRequest {
  readonly node: string;
  readonly command: string;
  readonly stdin?: string;
  readonly tty?: { readonly cols: number; readonly rows: number };
  /** Timeout in virtual time. */
  readonly timeoutUs?: number;
}

export interface AttemptRequest extends ExecRequest {
  /** Commands that run first, in the same copy. If one fails, the dry run ends with its answer. */
  readonly before?: readonly Pick<ExecRequest, 'node' | 'command'>[];
}

export interface ExecAnswer {
  readonly stdout: string;
  readonly stderr: string;
  /** The exit code; undefined if the command timed out. */
  readonly exitCode: number | undefined;
  readonly startedAt: number;
  readonly endedAt: number;
  /** An older simulator build ended the dry run because this computer was too slow. The answer proves nothing. */
  readonly isCutShort?: boolean;
  /** A pack that the dry run couldn't download. The answer proves nothing. */
  readonly missingPack?: string;
  /** What a dry run did. Earlier simulator builds don't report it. */
  readonly trace?: CommandTrace | undefined;
}

/** Control interface of a cluster. Each call resolves once it has been carried out. */
export interface ClusterControl {
  /** Returns the chaos commands that this cluster doesn't support, if any. */
  start(plan: ClusterPlan): Promise<Refusals | void>;
  stop(): Promise<void>;
  setSpeed(speed: Speed): Promise<void>;
  setPaused(paused: boolean): Promise<void>;
  stepEvent(): Promise<void>;
  stepToMessage(wanted: Protocol | 'append'): Promise<boolean>;
  chaos(line: string): Promise<{ text: string; exitCode: number }>;
  addNode(): Promise<string>;
  removeNode(node: string): Promise<void>;
  /** Sends a complete update now. */
  resend(): Promise<void>;
  /** Limits updates to these topics. The backend and the oldest simulator builds don't accept this call. */
  watch(topics: readonly Topic[]): Promise<void>;
  /** Runs the simulation to virtual time `at` as fast as possible, regardless of the speed setting. */
  runTo(at: number): Promise<void>;
  /** Runs a command to completion: at full speed if paused, otherwise at the set speed. */
  exec(request: ExecRequest): Promise<ExecAnswer>;
  /** Runs a command at full speed in a copy of the cluster, without side effects. */
  attempt(request: AttemptRequest): Promise<ExecAnswer>;
  /**
   * Runs timed actions in a copy of the cluster and records what happens, for one side of a what-if comparison.
   * Resolves to an error message on failure. Forks that are requested together run in step.
   */
  fork(request: ForkRequest): Promise<ForkRecording | string>;
  /** Ends the forks that were requested so far. They resolve to an error message. */
  cancelForks(): Promise<void>;
  /** Other calls wait while a sandbox is open. Builds up to 7d17cb3f have no sandboxes. */
  openSandbox(): Promise<void>;
  stepSandbox(step: SandboxStep): Promise<SentSandboxState>;
  closeSandbox(): Promise<void>;
  /** Returns the number of a new background copy. Older simulator builds have none. */
  openBackground(): Promise<number>;
  stepBackground(copy: number, step: BackgroundStep): Promise<BackgroundResult>;
  closeBackground(copy: number): Promise<void>;
  writeFile(node: string, path: string, data: Uint8Array, mode: number): Promise<void>;
  /** Queries a node's state without side effects. */
  look(node: string, request: ApiRequest): Promise<LookAnswer>;
  clock(): Promise<ClockState>;
  traceHash(): Promise<string>;
  /** Returns the run so far, in `serializeRun` format. */
  save(): Promise<string>;
  /**
   * Incremental save for a caller that already has the run's first `known` inputs. If the last of those has
   * the ID `lastId`, returns only the rest of the run; otherwise returns the whole run.
   */
  saveRest(known: number, lastId: number): Promise<RunPart>;
  /** Seeks to a past or future time and pauses there. */
  seek(at: number, way?: SeekWay): Promise<boolean>;
  /** Seeks to a time in a saved run (by default its end). Returns false if the text is not a run. */
  load(run: string, at?: number): Promise<boolean>;
}

/** From the simulation loop to a node worker. Each `run` gets one response, in order. */
export type ToNodes =
  | { readonly kind: 'add'; readonly index: number; readonly config: MachineConfig }
  | { readonly kind: 'run'; readonly work: readonly NodeWork[] }
  | { readonly kind: 'remove'; readonly index: number }
  | { readonly kind: 'observe'; readonly indices: readonly number[]; readonly how: Observation }
  | {
      readonly kind: 'look';
      readonly index: number;
      readonly request: ApiRequest;
      /** The current virtual time, in microseconds. */
      readonly now: number;
    }
  | {
      readonly kind: 'survey';
      readonly indices: readonly number[];
      readonly member: MemberQuery | undefined;
    }
  | { readonly kind: 'digests' }
  | {
      readonly kind: 'fetched';
      readonly fetch: number;
      readonly answer: Reply;
    }
  | { readonly kind: 'keep'; readonly mark: number }
  | { readonly kind: 'restore'; readonly mark: number | undefined }
  | { readonly kind: 'swap'; readonly mark: number }
  | { readonly kind: 'forget'; readonly mark: number };

/** Responses from a node worker: one per request, in order. */
export type FromNodes =
  | { readonly kind: 'results'; readonly results: readonly NodeResult[] }
  | { readonly kind: 'digest'; readonly digest: string }
  /** A node needs external data. The worker responds to its pending request only after that data arrives. */
  | { readonly kind: 'fetch'; readonly fetch: number; readonly job: Question }
  | { readonly kind: 'screens'; readonly patches: readonly ScreenPatch[] }
  | { readonly kind: 'glances'; readonly glances: readonly (Glance | undefined)[] }
  | { readonly kind: 'look'; readonly answer: LookAnswer }
  | { readonly kind: 'digests'; readonly digests: readonly (readonly [number, string])[] }
  | { readonly kind: 'failure'; readonly message: string };

/** Maximum size of a message to a backend, in which bytes are base64-encoded. */
export const MESSAGE_MAX_BYTES = 64 << 20;
/**
 * Maximum size of a file in a message. Base64 uses four characters for three bytes, and the rest of the
 * message needs space too.
 */
export const MESSAGE_FILE_MB = (MESSAGE_MAX_BYTES >> 20) * 0.75 - 1;
