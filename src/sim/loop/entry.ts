/**
 * The data exchanged between the simulation loop and the nodes. It is all plain data, because with worker
 * hosts it crosses a MessagePort.
 */
import type { Input, KeptAnswer, NodeScreen, Output, ScreenPart } from '../../api/index.ts';

/** Faults that the simulation loop applies to a node from outside, without notifying the node's software. */
export type Control =
  /** Like SIGSTOP to all of the node's processes: inputs and timers wait. */
  | { readonly kind: 'freeze' }
  | { readonly kind: 'thaw' }
  | { readonly kind: 'disk'; readonly delayUs: number };

/** One event on a node at a given instant. */
export interface Entry {
  readonly at: number;
  /** ID of the external input that caused this event; 0 if none did. */
  readonly cause: number;
  readonly input?: Input;
  readonly control?: Control;
}

/** A TCP reset that a node sends to one peer, or to every peer when the node's daemon dies. */
export interface ResetOutput {
  readonly kind: 'reset-peer';
  /** Only dockerd's connections are reset, because the host is still up. */
  readonly daemonOnly?: boolean;
  /** The peer's LAN address, or '' for all peers. */
  readonly to: string;
  readonly cause: number;
}

/**
 * The outputs that a node passes to the simulation loop. Its persist and compute requests are handled within
 * the node.
 */
export type NodeOutput = Exclude<Output, { kind: 'persist' | 'compute' | 'power' }> | ResetOutput;

export interface TimedOutput {
  readonly at: number;
  /** Sequence number among all of this node's outputs since the run started. */
  readonly seq: number;
  readonly output: NodeOutput;
}

/**
 * The recorded result of a nondeterministic `Computation` (node-runner.ts), such as a download, and the virtual
 * time at which the node received it.
 */
export interface RecordedAnswer {
  readonly at: number;
  readonly computation: number;
  readonly answer: KeptAnswer;
}

/** One node's work in a window, the span of virtual time in which nodes can run independently. */
export interface NodeWork {
  /** Index of the node in the cluster; never reused. */
  readonly node: number;
  /** Inputs that arrive at the start of the window; they are processed before anything else. */
  readonly immediate: readonly Entry[];
  /** Messages that arrive during the window, in order. */
  readonly entries: readonly Entry[];
  /** The node processes all events that are due before this virtual time. */
  readonly until: number;
  /** Maximum number of steps when single-stepping; otherwise Infinity. */
  readonly maxSteps: number;
  /** During a replay, the `Computation` results (node-runner.ts) that were recorded at the window's start time. */
  readonly told?: readonly RecordedAnswer[];
  /** If set, the node also reports its state, for a failure demo's conditions or a chaos command's names. */
  readonly observe?: boolean | 'with-gossip' | readonly ScreenPart[];
}

export interface NodeResult {
  readonly node: number;
  /** Earliest instant at which the node has work to do if no message arrives. */
  readonly nextAt: number;
  readonly power: 'on' | 'off';
  /** Unlike `power`, this stays true while only Docker is stopped. */
  readonly isHostUp: boolean;
  readonly frozen: boolean;
  /** The names of the hung containers. */
  readonly hung?: readonly string[] | undefined;
  readonly outputs: readonly TimedOutput[];
  /** Number of simulation steps that the node has taken since the start of the run. */
  readonly steps: number;
  /**
   * New results of nondeterministic `Computation`s (node-runner.ts), which must be saved with the run for
   * replay.
   */
  readonly told?: readonly RecordedAnswer[];
  readonly screen?: NodeScreen;
}

/**
 * A node's output that leaves the simulation: terminal text, API responses, program output, or events for the
 * page's explanatory views.
 */
export interface Exported {
  readonly at: number;
  readonly node: string;
  readonly output: Exclude<
    NodeOutput,
    { kind: 'send' | 'reset-peer' | 'chaos' | 'publish' | 'address' | 'gossip-report' }
  >;
}
