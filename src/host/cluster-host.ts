/**
 * The one interface through which the page, the labs and the headless programs drive a cluster, be it
 * simulated on one thread, in workers, or made of real engines.
 */
import type {
  ApiHead,
  ApiRequest,
  Channel,
  LookAnswer,
  MessageKind,
  NodeScreen,
  XrayRecord,
} from '../api';
import type { Fault, SavedRun } from '../sim/loop';

/** What this kind of cluster can do; the page shows why it cannot do the rest. */
export interface Capabilities {
  /** Pause, single events, any speed. */
  readonly pacing: boolean;
  readonly rewind: boolean;
  /** Raft, packets and the like. */
  readonly xray: boolean;
  /** The machines are there for this page: they can be broken, added, and their files written. */
  readonly own: boolean;
  /** The engines take commands that change something. */
  readonly change: boolean;
  /** Verbs of `chaos` that do not work on it, and why. */
  readonly refuses: Refusals;
}

export type Refusals = Readonly<Record<string, string>>;

/**
 * What a backend offers: machines made for a member, or a swarm that was there before, to be looked at or (by
 * this member) changed too.
 */
export type RealBackend = 'rooms' | 'visited' | 'shared';

export interface ClusterOptions {
  readonly seed: number;
  readonly nodes: number;
  readonly hub: 'real' | 'stand-in';
}

/** Virtual time against wall time. 0 is paused, Infinity as fast as it goes. */
export type Speed = number;

export interface ClockState {
  /** Virtual microseconds since the run began. */
  readonly now: number;
  readonly speed: Speed;
  readonly paused: boolean;
}

/** A message on the LAN, for the picture. */
export interface Flight {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly channel: Channel;
  readonly label: string;
  readonly kind?: MessageKind | undefined;
  readonly sentAt: number;
  /** When it arrives; undefined if it is lost. */
  readonly arrivesAt: number | undefined;
  readonly cause: number;
}

/** State of a link between two machines, one way. */
export interface LinkState {
  readonly from: string;
  readonly to: string;
  readonly cut: boolean;
  readonly delayUs: number;
  /** Loss in 1/1000. */
  readonly lossPermille: number;
}

export interface NodeState {
  readonly name: string;
  readonly address: string;
  readonly power: 'on' | 'off';
  readonly frozen: boolean;
  /** What else is wrong with it, and the chaos line that mends each. */
  readonly faults: readonly Fault[];
}

export interface XrayEvent {
  readonly at: number;
  readonly node: string;
  readonly cause: number;
  readonly record: XrayRecord;
}

/** An outside input, as the log keeps it: with it and the seed the run repeats. */
export interface LoggedInput {
  readonly id: number;
  readonly at: number;
  /** `return`: keys that end a line; `room`: a machine more or less. */
  readonly kind: 'keys' | 'return' | 'chaos' | 'room' | 'other';
  /** Node it went to, or '' for the network. */
  readonly node: string;
  /** "docker service create ...", "chaos cut node1 node3" */
  readonly label: string;
  /** Input that asked for the demonstration of which this is a step. */
  readonly by?: number;
}

/**
 * One update of the page, about every 100 ms of wall time while something happens. `screens` holds the
 * machines that changed; records that did not change keep their identity. Flights, X-ray events, inputs
 * and traffic are those since the update before; the first update after `subscribe` holds every screen.
 */
export interface ClusterUpdate {
  readonly clock: ClockState;
  readonly nodes: readonly NodeState[];
  readonly links: readonly LinkState[];
  readonly screens: Readonly<Record<string, NodeScreen>>;
  readonly flights: readonly Flight[];
  readonly xray: readonly XrayEvent[];
  readonly inputs: readonly LoggedInput[];
  /** Messages by channel since the last update. */
  readonly traffic: Readonly<Record<Channel, number>>;
  /** After a return to the past: how far the run is known, in virtual microseconds. */
  readonly knownUntil: number | undefined;
}

/** A run that somebody keeps, from the first input on that they do not have. */
export interface RunPart {
  /** How many inputs before these stay as they are. */
  readonly from: number;
  readonly run: SavedRun;
}

/** Told of travels in time. */
export interface SeekHandlers {
  /** The cluster is back at `at`: what is known of later instants has not happened yet. */
  readonly rewound: (at: number) => void;
  /** Somebody did something new at `at`; `run` is the run as it had gone on, for `loadRun`. */
  readonly wayLeft: (run: string, at: number) => void;
  /** A run that is repeated has shown something else than when it was saved, before `at`. */
  readonly strayed?: (at: number) => void;
  /** `loadRun` was given a run whose machines are not to be had here; the cluster is as before. */
  readonly noMachines?: (machines: string, run: string, at: number | undefined) => void;
}

export interface TerminalHandlers {
  /** A screen that takes its time over drawing says when it has; the cluster waits for it. */
  data(text: string): void | Promise<void>;
  closed(): void;
  /** `edit` ran here; `isPrinted` where any printed text could have said so. */
  edit?(path: string, isPrinted: boolean): void;
  /** Time has changed: `text` is all that the terminal shows now, printed for that size. */
  rewound?(text: string, state: TerminalState, size?: TerminalSize): void;
}

/** Of a terminal after a travel in time: `to come` will be opened, `never` belongs to another run. */
export type TerminalState = 'open' | 'ended' | 'to come' | 'never';

export interface TerminalSize {
  readonly cols: number;
  readonly rows: number;
}

export interface HostTerminal {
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
  /** Its machines are those of an earlier release, because the run that was opened needs them. */
  readonly isOlder: boolean;
  /** Rejects when the world broke (a worker is gone). */
  start(): Promise<void>;
  stop(): Promise<void>;

  subscribe(listener: (update: ClusterUpdate) => void): () => void;
  /** Told when the cluster stopped for good, with a text for the report. */
  onFailure(listener: (message: string) => void): () => void;
  /** Told what the page should say of the cluster as a whole ("2 ahead of you"); '' takes it back. */
  onNotice(listener: (text: string, offline: boolean) => void): () => void;

  openTerminal(node: string, cols: number, rows: number, handlers: TerminalHandlers): HostTerminal;
  /** The Engine API of a node, as a local client would use it. */
  openApi(node: string, request: ApiRequest, handlers: ApiHandlers): ApiExchange;
  /** One exchange to its end. */
  requestApi(node: string, request: ApiRequest): Promise<ApiResponse>;

  /**
   * One read of a machine's state: a GET of the Engine API, or a path under `/xray/` (api/look.ts). It is
   * no input: nothing is logged, time may stand still. Status 0 where it cannot be answered at once.
   */
  look(node: string, request: ApiRequest): Promise<LookAnswer>;
  /** A file on the machine's own disk, made or replaced as root would. */
  writeFile(node: string, path: string, data: Uint8Array, mode: number): Promise<void>;

  /** One chaos command line ("cut node1 node3", "crash node2"); answers what it did or the error. */
  chaos(line: string): Promise<{ readonly text: string; readonly exitCode: number }>;
  addNode(): Promise<string>;
  removeNode(node: string): Promise<void>;

  setSpeed(speed: Speed): void;
  pause(): void;
  resume(): void;
  /** One event, while paused. */
  stepEvent(): void;

  // With `can.rewind`:
  /** Goes to an instant, past or to come, and stops time there. A new input then takes another way. */
  seek(at: number): Promise<void>;
  onSeek(handlers: SeekHandlers): () => void;
  /** Seed, scenario and inputs as text: with it the run repeats, here or in another page. */
  saveRun(): Promise<string>;
  /** The same for who keeps it as it grows: `known` inputs are there, the last of them is `lastId`. */
  saveRest(known: number, lastId: number): Promise<RunPart>;
  /**
   * Goes to an instant of a saved run, its end if none is given, with the machines that it was made of. False if
   * the text is no run, or if its machines are not to be had (`TravelHandlers.noMachines`).
   */
  loadRun(run: string, at?: number): Promise<boolean>;
}
