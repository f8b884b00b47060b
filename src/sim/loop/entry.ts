/**
 * The data exchanged between the simulation loop and the nodes. It is all plain data, because with worker
 * hosts it crosses a MessagePort.
 */
import type { Input, KeptAnswer, Output } from '../../api';

/** External faults that act on a node without its knowledge. */
export type Control =
  /** Like SIGSTOP to all of the node's processes: inputs and timers wait. */
  | { readonly kind: 'freeze' }
  | { readonly kind: 'thaw' }
  | { readonly kind: 'disk'; readonly delayUs: number };

/** One event on a node at a given instant. */
export interface Entry {
  readonly at: number;
  /** ID of the external input that caused it; 0 if none did. */
  readonly cause: number;
  readonly input?: Input;
  readonly control?: Control;
}

/** A TCP reset for one peer, or for every peer when the daemon dies. */
export interface ResetOutput {
  readonly kind: 'reset-peer';
  /** LAN address, or '' for all. */
  readonly to: string;
  readonly cause: number;
}

/** Output that leaves a node; persist and compute requests are handled inside it. */
export type NodeOutput = Exclude<Output, { kind: 'persist' | 'compute' | 'power' }> | ResetOutput;

export interface TimedOutput {
  readonly at: number;
  /** Sequence number among all of this node's outputs since the run started. */
  readonly seq: number;
  readonly output: NodeOutput;
}

/** The host's answer to a nondeterministic computation at that instant. */
export interface RecordedAnswer {
  readonly at: number;
  readonly computation: number;
  readonly answer: KeptAnswer;
}

/** One node's work in a window. */
export interface NodeWork {
  /** Index of the node in the cluster; never reused. */
  readonly node: number;
  /** Inputs at the start of the window, processed before anything else. */
  readonly immediate: readonly Entry[];
  /** Deliveries of the window, in order. */
  readonly entries: readonly Entry[];
  /** Everything due before this instant is processed. */
  readonly until: number;
  /** Maximum number of steps when single-stepping; otherwise Infinity. */
  readonly maxSteps: number;
  /** During a replay, the recorded host answers for the start of the window. */
  readonly told?: readonly RecordedAnswer[];
}

export interface NodeResult {
  readonly node: number;
  /** Earliest instant at which the node has something to do without a delivery. */
  readonly nextAt: number;
  readonly power: 'on' | 'off';
  readonly frozen: boolean;
  readonly outputs: readonly TimedOutput[];
  /** Steps taken so far, over the whole run. */
  readonly steps: number;
  /** New host answers, which must be recorded in the run. */
  readonly told?: readonly RecordedAnswer[];
}

/** An output for the outside world: terminals, API, programs, X-ray. */
export interface Exported {
  readonly at: number;
  readonly node: string;
  readonly output: Exclude<
    NodeOutput,
    { kind: 'send' | 'reset-peer' | 'chaos' | 'publish' | 'address' }
  >;
}
