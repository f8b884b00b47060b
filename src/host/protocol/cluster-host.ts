/**
 * The single interface through which the page, the labs and the headless programs drive a cluster, whether it
 * is simulated on one thread, simulated in workers, or made of real engines.
 */
import type {
  ActiveFault,
  ApiHead,
  ApiRequest,
  CallLogScreen,
  Channel,
  LookAnswer,
  MemberEntry,
  NodeScreen,
  CommandTrace,
  Protocol,
  RaisedNotice,
  InFlightReport,
  RequestReport,
  ScreenPart,
  XrayRecord,
} from '../../api/index.ts';
import type { Fault, Flight, SavedRun } from '../../sim/loop/index.ts';
import type { MissingPack } from '../packs/missing-pack.ts';

/** The features that a cluster supports. If a feature is unsupported, the page tells the user why. */
export interface Capabilities {
  /** Pausing, single-stepping and speed control. */
  readonly pacing: boolean;
  readonly rewind: boolean;
  /** Whether internals such as Raft state and packets can be inspected. */
  readonly xray: boolean;
  /** True if this page owns the nodes, so it can inject faults, add nodes and write their files. */
  readonly own: boolean;
  /** Whether the engines accept commands that change state, as opposed to being read-only. */
  readonly change: boolean;
  /** `chaos` verbs that don't work on this cluster, with the reasons. */
  readonly refuses: Refusals;
}

export type Refusals = Readonly<Record<string, string>>;

/**
 * The kind of real backend. `rooms`: nodes are created for each user. `visited`: an existing swarm that this
 * user can only view. `shared`: one that this user can also change.
 */
export type RealBackend = 'rooms' | 'visited' | 'shared';

/** What a real cluster reaches outside its server (`--online`): Docker Hub's images, or also public hosts. */
export type OnlineLevel = 'images' | 'web';

export interface ClusterOptions {
  readonly seed: number;
  readonly nodes: number;
  readonly hub: 'real' | 'stand-in';
}

/** Ratio of virtual time to wall time. 0 is paused; Infinity is as fast as possible. */
export type Speed = number;

export interface ClockState {
  /** Virtual microseconds since the run began. */
  readonly now: number;
  readonly speed: Speed;
  readonly paused: boolean;
}

export type { Flight };

/** State of one direction of a link between two nodes. */
export interface LinkState {
  readonly from: string;
  readonly to: string;
  readonly cut: boolean;
  readonly delayUs: number;
  /** Packet loss, in thousandths. */
  readonly lossPermille: number;
}

export interface NodeState {
  readonly name: string;
  readonly address: string;
  readonly power: 'on' | 'off';
  /** `power` is off only because Docker is stopped. */
  readonly isHostUp?: boolean;
  readonly frozen: boolean;
  /** The node's other faults (disk, clock, registry, engine), each with the chaos command that fixes it. */
  readonly faults: readonly Fault[];
  readonly allowsPlaceholders?: boolean;
  /** Whether the node's link to the leader is cut. Set only in the summary of a large cluster (`Outline`). */
  readonly isCutOff?: boolean;
}

/** A cluster's raw state at one instant, from which `modelOf` derives the facts. */
export interface ClusterReport {
  /** Virtual microseconds since the run began. */
  readonly now?: number;
  readonly nodes: readonly NodeState[];
  readonly links: readonly LinkState[];
  /** Earlier simulator builds and attached swarms have no list. */
  readonly faults?: readonly ActiveFault[] | undefined;
  readonly screens: Readonly<Record<string, NodeScreen>>;
  readonly requests?: RequestReport | undefined;
  readonly inFlight?: InFlightReport | undefined;
  /** The holds of links, for a subscriber of `call-log`. */
  readonly linkHolds?: CallLogScreen['holds'];
  /** The latest hops of connections, if the receiver keeps them. */
  readonly hops?: readonly XrayEvent[];
  /** Set only in the compact feed of a large cluster: the nodes that have screens and links. */
  readonly detailed?: readonly string[] | undefined;
}

/** The spread of the latest gossip about one node. Each list has one item for each node of the cluster. */
export interface Rumor {
  readonly about: string;
  readonly state: MemberEntry['state'];
  readonly startedAt: number;
  /** For each node, the milliseconds that the gossip update took to reach it, or -1 if it hasn't arrived. */
  readonly heardMs: readonly number[];
  /** For each node, the index of the peer that sent it the gossip update, or -1 if there is none. */
  readonly heardFrom: readonly number[];
}

/**
 * The summary of a large cluster. The page gets full state, links and messages only for the nodes in
 * `detailed`.
 */
export interface Outline {
  readonly nodes: readonly NodeState[];
  readonly detailed: readonly string[];
  /** The initial number of nodes, which determines the zones. */
  readonly size: number;
  /** The number of peers that a node gossips to in each round. */
  readonly fanout: number;
  /** The packet loss of links without a setting of their own, in thousandths. */
  readonly lossPermille: number;
  readonly rumor: Rumor | undefined;
}

export interface XrayEvent {
  readonly at: number;
  readonly node: string;
  readonly cause: number;
  readonly record: XrayRecord;
}

/** An external input as recorded in the log. The inputs and the seed together reproduce the run. */
export interface LoggedInput {
  readonly id: number;
  readonly at: number;
  /**
   * The kind of input. `return` means keystrokes that end a line; `room` means that a node was added or
   * removed.
   */
  readonly kind: 'keys' | 'return' | 'chaos' | 'room' | 'other';
  /** The node that the input was sent to, or '' if the input applies to the network. */
  readonly node: string;
  /** A description for display, such as "docker service create ..." or "chaos cut node1 node3". */
  readonly label: string;
  /** If a failure demo generated this input, the ID of the input that started the demo. */
  readonly by?: number;
}

/**
 * One update from the cluster to the page, sent about every 100 ms of wall time while there is activity.
 * `screens` holds the displayed state of each node that changed; unchanged records keep their identity.
 * `flights` (LAN messages), `xray` (internal events for the views), `inputs` and `traffic` cover the time
 * since the previous update. The first update after `subscribe` holds the state of every node.
 */
export interface ClusterUpdate {
  readonly clock: ClockState;
  readonly nodes: readonly NodeState[];
  readonly links: readonly LinkState[];
  /** Earlier simulator builds and attached swarms have no list. */
  readonly faults?: readonly ActiveFault[] | undefined;
  readonly screens: Readonly<Record<string, NodeScreen>>;
  readonly flights: readonly Flight[];
  readonly xray: readonly XrayEvent[];
  readonly inputs: readonly LoggedInput[];
  /** Number of LAN messages on each channel since the last update. */
  readonly traffic: Readonly<Record<Channel, number>>;
  /** The results of `chaos traffic` so far. Undefined if there are none, as in runs of older releases. */
  readonly requests?: RequestReport | undefined;
  /** Its requests that are under way. Earlier simulator builds and large clusters' feeds have none. */
  readonly inFlight?: InFlightReport | undefined;
  readonly linkHolds?: ClusterReport['linkHolds'];
  /** The settings that this run has used, but whose effect isn't simulated. */
  readonly notices?: readonly RaisedNotice[] | undefined;
  /** The traces of the latest commands. Earlier simulator builds have none. */
  readonly commands?: readonly CommandTrace[] | undefined;
  readonly outline?: Outline | undefined;
  /** The progress of a swarm that forms at the start of the run. */
  readonly forming?: { readonly done: number; readonly total: number } | undefined;
  /** After seeking back: how far the recorded run extends, in virtual microseconds. */
  readonly knownUntil: number | undefined;
}

/**
 * Data that a subscriber can ask for: one part of the nodes' displayed state, or `events` (LAN messages and
 * internal events for the views). The clock, the list of nodes, links, inputs and request counts are always
 * sent.
 *
 * `outline` switches a large cluster to the compact feed (outline-feed.ts), for all subscribers. In that feed,
 * `node:NAME` asks for a node's details, and `rumor:NAME` for the gossip about it. `request:ID` adds a
 * request of `chaos traffic` to `call-log`.
 */
export type Topic = ScreenPart | 'events' | 'outline' | `${'node' | 'rumor' | 'request'}:${string}`;

/** An incremental update for a saved run, starting at the first input that the receiver doesn't have. */
export interface RunPart {
  /** The number of inputs at the start of the receiver's copy of the run that stay unchanged. */
  readonly from: number;
  readonly run: SavedRun;
}

export type SentAction = SavedRun['inputs'][number]['action'];

/**
 * How to seek forward. `skip`, the default, starts from a later snapshot if there is one. `play` reports all
 * events and output on the way.
 */
export type SeekWay = 'skip' | 'play';

/** Listeners for time travel. */
export interface SeekHandlers {
  /**
   * The cluster was restored to `at`, so listeners should treat everything after that time as not having
   * happened yet.
   */
  readonly rewound?: (at: number) => void;
  /** The replay that follows `rewound` has reached this time. */
  readonly progressed?: (at: number) => void;
  /**
   * Called when new input at time `at` makes a rewound run diverge from its recorded future. `run` is the
   * abandoned version, which `loadRun` can restore.
   */
  readonly branched?: (run: string, at: number) => void;
  /** A replay diverged from the saved run at some point before `at`. */
  readonly strayed?: (at: number) => void;
  /** A replay diverged from the saved run, because a pack couldn't be downloaded. */
  readonly noPack?: (missing: MissingPack) => void;
  /**
   * Called when `loadRun` is given a saved run whose simulator build is unavailable here. The cluster is
   * unchanged.
   */
  readonly missingBuild?: (build: string, run: string, at: number | undefined) => void;
}

export interface TerminalHandlers {
  readonly purpose?: 'check' | 'setup';
  /**
   * Receives terminal output. A slow terminal can return a promise that resolves when it has finished
   * drawing; the cluster waits for it.
   */
  data(text: string): void | Promise<void>;
  closed(): void;
  /**
   * Called when the `edit` command runs in this terminal. `isPrinted` is true if the request was embedded in
   * the terminal's output, in which case any program that prints text could have triggered it.
   */
  edit?(path: string, isPrinted: boolean): void;
  /**
   * Called after a seek to another point in virtual time. `text` is the terminal's entire contents, rendered
   * for the given size.
   */
  rewound?(text: string, state: TerminalState, size?: TerminalSize): void;
}

/**
 * A terminal's state after a seek. `to come` means that it will be opened later in this run, and `never` that
 * it belongs to another run.
 */
export type TerminalState = 'open' | 'ended' | 'to come' | 'never';

export interface TerminalSize {
  readonly cols: number;
  readonly rows: number;
}

export interface HostTerminal {
  /** Its name in `/xray/directory?terminal=`. */
  readonly id: string;
  write(data: string): void;
  resize(cols: number, rows: number): void;
  close(): void;
}

export interface ApiHandlers {
  head(head: ApiHead): void;
  data(bytes: Uint8Array): void;
  end(): void;
}

export interface ApiExchange {
  send(bytes: Uint8Array): void;
  closeInput(): void;
  hangUp(): void;
}

export interface ApiResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

export interface ClusterHost {
  readonly can: Capabilities;
  /** Whether the cluster uses an earlier release's simulator build, because the loaded run requires it. */
  readonly isOlder: boolean;
  /**
   * Lets the page set the pace. `drawn` is called after each batch of updates, with the time at which it arrived,
   * and the next batch waits for its promise. Call this before `start`.
   */
  paceBy(drawn: (arrivedMs: number) => Promise<void>): void;
  /** Rejects if the simulation has failed (a worker died). */
  start(): Promise<void>;
  stop(): Promise<void>;

  /**
   * Subscribes to cluster updates. The simulator reads only the topics that some subscriber asks for (by
   * default, all). A listener may get more than it asked for. Real engines and the simulator builds of older
   * releases send all that they have.
   */
  subscribe(listener: (update: ClusterUpdate) => void, topics?: readonly Topic[]): () => void;
  /** Registers a listener that is called when the cluster fails permanently, with a message for the report. */
  onFailure(listener: (message: string) => void): () => void;
  /**
   * Registers a listener for cluster-wide notices that the page shows ("2 ahead of you"); '' clears the
   * notice.
   */
  onNotice(listener: (text: string, offline: boolean) => void): () => void;

  openTerminal(node: string, cols: number, rows: number, handlers: TerminalHandlers): HostTerminal;
  /** Opens the Engine API of a node, as a local client would use it. */
  openApi(node: string, request: ApiRequest, handlers: ApiHandlers): ApiExchange;
  /** Sends one request and waits for the complete response. */
  requestApi(node: string, request: ApiRequest): Promise<ApiResponse>;

  /**
   * Reads a node's state: a GET on the Engine API, or a path under `/xray/` (api/look.ts). This is not an
   * input, so nothing is logged and it works while paused. The status is 0 if the request can't be answered
   * immediately.
   */
  look(node: string, request: ApiRequest): Promise<LookAnswer>;
  /** Creates or replaces a file on the node's own disk, as root. Rejects if the node doesn't have it then. */
  writeFile(node: string, path: string, data: Uint8Array, mode: number): Promise<void>;

  /** Runs one chaos command line ("cut node1 node3", "crash node2") and returns its output or error. */
  chaos(line: string): Promise<{ readonly text: string; readonly exitCode: number }>;
  addNode(): Promise<string>;
  removeNode(node: string): Promise<void>;

  setSpeed(speed: Speed): void;
  pause(): void;
  resume(): void;
  /** Runs a single simulation event while the cluster is paused. */
  stepEvent(): void;
  /** Pauses, and runs until such a message, with a `content`, is in flight. False if none is sent soon. */
  stepToMessage(wanted: Protocol | 'append'): Promise<boolean>;

  // The following methods are available only if `can.rewind` is true.
  /**
   * Seeks to a past or future time and pauses there. New input then branches the run. A seek forward resolves to
   * whether it skipped to a snapshot, which `SeekHandlers.rewound` reports.
   */
  seek(at: number, way?: SeekWay): Promise<boolean>;
  onSeek(handlers: SeekHandlers): () => void;
  /** Calls the listener as keys, a file or a fault are sent, before the cluster has logged them. */
  onSent(listener: (action: SentAction) => void): () => void;
  /** Serializes the seed, scenario and inputs, which reproduce the run here or in another page. */
  saveRun(): Promise<string>;
  /**
   * Saves a run incrementally, returning only what the caller lacks. The caller already has `known` inputs,
   * the last of which has the ID `lastId`.
   */
  saveRest(known: number, lastId: number): Promise<RunPart>;
  /**
   * Seeks to a time in a saved run (by default its end), using the simulator build that it was recorded with.
   * Returns false if the text is not a run or if that build is unavailable (`SeekHandlers.missingBuild`).
   */
  loadRun(run: string, at?: number): Promise<boolean>;
}
