/**
 * Everything that crosses a worker border, as types. Streams (terminals, API exchanges, updates) go as
 * batches of raw messages over a port of their own; `ClusterControl` is called over another port.
 */
import type { ApiHead, ApiRequest, LookAnswer, MachineConfig } from '../api';
import type { NodeResult, NodeWork, Scenario } from '../sim/loop';
import type { ClockState, ClusterUpdate, Refusals, RunPart, Speed } from './cluster-host';
import type { Question, Reply } from './questions';
import type { ScreenPatch } from './screens';
import type { TerminalText } from './terminal-log';

/**
 * Number of this form of the messages. A release keeps its machines, and a later page still talks to them: so
 * whatever changes here, or in the types that are named here, counts one up and is translated in
 * older/messages.ts.
 */
export const MESSAGES = 2;

/** From the page to the cluster. */
export type ToCluster =
  | {
      readonly kind: 'terminal-open';
      readonly node: string;
      readonly terminal: string;
      readonly cols: number;
      readonly rows: number;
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
  /** So much of what it was given stands on the screen: no input of the run, only a leave to go on. */
  | {
      readonly kind: 'terminal-drawn';
      readonly node: string;
      readonly terminal: string;
      readonly length: number;
    }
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
  /** Answer to `fetch`: no input of the run by itself, but the machine that asked keeps it there. */
  | {
      readonly kind: 'fetched';
      readonly fetch: number;
      readonly answer: Reply;
    }
  | { readonly kind: 'api-hang-up'; readonly node: string; readonly call: string };

/** An update before its screens are put together. */
export interface RawUpdate extends Omit<ClusterUpdate, 'screens' | 'links'> {
  readonly patches: readonly ScreenPatch[];
  /** Undefined if no link changed. */
  readonly links: ClusterUpdate['links'] | undefined;
}

/** From the cluster to the page. */
export type FromCluster =
  | { readonly kind: 'terminal'; readonly terminal: string; readonly data: string }
  | { readonly kind: 'terminal-closed'; readonly terminal: string }
  /** `edit FILE` ran in that terminal, at a Return of this page's reader. */
  | {
      readonly kind: 'edit';
      readonly terminal: string;
      readonly path: string;
      /** Found in printed text, as machines of release 752ef0b have it: only the line that was typed tells whose wish it is. */
      readonly isPrinted?: boolean;
    }
  /** A machine asks registries outside: the cluster stands still until `fetched` comes. */
  | { readonly kind: 'fetch'; readonly fetch: number; readonly job: Question }
  | { readonly kind: 'api-head'; readonly call: string; readonly head: ApiHead }
  | { readonly kind: 'api-data'; readonly call: string; readonly data: Uint8Array }
  | { readonly kind: 'api-end'; readonly call: string }
  | { readonly kind: 'update'; readonly update: RawUpdate }
  /** Something that the page should say of the cluster as a whole; '' takes it back. */
  | { readonly kind: 'notice'; readonly text: string; readonly offline?: boolean }
  /** The cluster is back at that instant of its run, and goes on from it. */
  | { readonly kind: 'rewound'; readonly at: number }
  /** It has got to where it was sent: what the terminals show, and the number of the run's last API call. */
  | {
      readonly kind: 'arrived';
      readonly terminals: readonly TerminalText[];
      readonly lastCall: number;
    }
  /** A run that is repeated shows something else than when it was saved: since about that instant. */
  | { readonly kind: 'strayed'; readonly at: number }
  /** Somebody did something new in the past; the run as it had been, as `serialiseRun` writes it. */
  | { readonly kind: 'way-left'; readonly run: string; readonly at: number }
  | { readonly kind: 'failure'; readonly message: string };

/** How a cluster is to be run. */
export interface ClusterPlan {
  readonly scenario: Scenario;
  readonly speed: Speed;
  readonly paused: boolean;
  /** How many workers share the machines; 0 is one for each machine. */
  readonly workers: number;
  /** What the machines are called, which stands in runs that are saved. */
  readonly machines?: string;
  /** No machine starts before a run is loaded: that run brings its own. */
  readonly awaitsRun?: boolean;
}

export interface ExecRequest {
  readonly node: string;
  readonly command: string;
  readonly stdin?: string;
  readonly tty?: { readonly cols: number; readonly rows: number };
  /** Virtual time after which it is given up. */
  readonly timeoutUs?: number;
}

export interface ExecAnswer {
  readonly stdout: string;
  readonly stderr: string;
  /** Undefined if the time was up first. */
  readonly exitCode: number | undefined;
  readonly startedAt: number;
  readonly endedAt: number;
}

/** Control of a cluster; every call is answered once it has been carried out. */
export interface ClusterControl {
  /** Answers what chaos cannot do there, if anything. */
  start(plan: ClusterPlan): Promise<Refusals | void>;
  stop(): Promise<void>;
  setSpeed(speed: Speed): Promise<void>;
  setPaused(paused: boolean): Promise<void>;
  stepEvent(): Promise<void>;
  chaos(line: string): Promise<{ text: string; exitCode: number }>;
  addNode(): Promise<string>;
  removeNode(node: string): Promise<void>;
  /** Sends a complete update now. */
  resend(): Promise<void>;
  /** At full speed, whatever the pace, to that instant. */
  runTo(at: number): Promise<void>;
  /** At full speed until the command has ended, or at the set pace where time goes by. */
  exec(request: ExecRequest): Promise<ExecAnswer>;
  /** The same in a copy of the cluster, at full speed: it leaves no trace. */
  attempt(request: ExecRequest): Promise<ExecAnswer>;
  writeFile(node: string, path: string, data: Uint8Array, mode: number): Promise<void>;
  /** One read of a machine that leaves no trace. */
  look(node: string, request: ApiRequest): Promise<LookAnswer>;
  clock(): Promise<ClockState>;
  traceHash(): Promise<string>;
  /** The run so far, as `serialiseRun` writes it. */
  save(): Promise<string>;
  /** What the run has beyond its first `known` inputs, if the last of them is `lastId`; else the whole run. */
  saveRest(known: number, lastId: number): Promise<RunPart>;
  /** Goes to an instant, past or to come, and stops time there. */
  seek(at: number): Promise<void>;
  /** Goes to an instant of a saved run, its end if none is given; false if the text is none. */
  load(run: string, at?: number): Promise<boolean>;
}

/** From the conductor to a worker of machines. One answer belongs to each `run`, in order. */
export type ToNodes =
  | { readonly kind: 'add'; readonly index: number; readonly config: MachineConfig }
  | { readonly kind: 'run'; readonly work: readonly NodeWork[] }
  | { readonly kind: 'remove'; readonly index: number }
  | { readonly kind: 'observe'; readonly indices: readonly number[]; readonly whole: boolean }
  | {
      readonly kind: 'look';
      readonly index: number;
      readonly request: ApiRequest;
      /** Virtual microseconds. */
      readonly now: number;
    }
  | { readonly kind: 'digests' }
  | {
      readonly kind: 'fetched';
      readonly fetch: number;
      readonly answer: Reply;
    }
  | { readonly kind: 'keep'; readonly mark: number }
  | { readonly kind: 'restore'; readonly mark: number | undefined }
  | { readonly kind: 'forget'; readonly mark: number };

/** The answers: one for each message that asks for something, in order. */
export type FromNodes =
  | { readonly kind: 'results'; readonly results: readonly NodeResult[] }
  | { readonly kind: 'digest'; readonly digest: string }
  /** No answer yet: a machine asks first. */
  | { readonly kind: 'fetch'; readonly fetch: number; readonly job: Question }
  | { readonly kind: 'screens'; readonly patches: readonly ScreenPatch[] }
  | { readonly kind: 'look'; readonly answer: LookAnswer }
  | { readonly kind: 'digests'; readonly digests: readonly (readonly [number, string])[] }
  | { readonly kind: 'failure'; readonly message: string };

/** Of one message to a backend, in which bytes are base64. */
export const MESSAGE_MAX_BYTES = 64 << 20;
/** Of a file in one: base64 takes four letters for three bytes, and the rest of the message needs room. */
export const MESSAGE_FILE_MB = (MESSAGE_MAX_BYTES >> 20) * 0.75 - 1;
