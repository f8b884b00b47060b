/** The request for one side of a what-if, and its result (fork.ts). */
import type { Scene } from './scene';

export interface ForkAction {
  /** Virtual microseconds after the fork. */
  readonly at: number;
  /** The node that runs the command, which may be `leader`; '' for the arguments of `chaos`. */
  readonly node: string;
  readonly text: string;
}

export interface ForkRequest {
  readonly actions: readonly ForkAction[];
  /** The span to record, in virtual microseconds after the fork. Request counts start at `from`. */
  readonly from: number;
  readonly to: number;
}

export interface ForkedCommand extends ForkAction {
  /** When it ended, and how. Undefined if it was still running at the end. */
  readonly end?: { readonly at: number; readonly isOk: boolean };
  readonly output: string;
}

export interface Fork {
  /** One scene every `FRAME_US`. */
  readonly frames: readonly Scene[];
  readonly commands: readonly ForkedCommand[];
  /** The wall time that copying the cluster took. */
  readonly forkMs: number;
}

export const FRAME_US = 250_000;
