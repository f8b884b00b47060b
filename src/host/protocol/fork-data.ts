/**
 * Request and result types for one side of a what-if, which compares two copies (forks) of a cluster. See
 * fork.ts.
 */
import type { LookAnswer } from '../../api/index.ts';
import type { Action, NodeCommand } from '../../sim/script/actions.ts';
import type { ClusterReport, XrayEvent } from './cluster-host.ts';
import type { Patch } from './patch.ts';

export interface ForkAction {
  /** Virtual microseconds after the fork, not counting waits for conditions. */
  readonly at: number;
  /**
   * The node that runs the command in `text`: a node name or `leader`. If it is '', `text` holds the arguments
   * of a `chaos` command instead.
   */
  readonly node: string;
  readonly text: string;
  /** The line in full. The build of 7d17cb3f reads only `node` and `text`. */
  readonly action?: Action;
}

export interface ForkRequest {
  readonly actions: readonly ForkAction[];
  /**
   * The time span to record, in virtual microseconds after the cluster is copied. Requests from `chaos traffic`
   * are counted starting at `from`.
   */
  readonly from: number;
  readonly to: number;
  /** If set, the cluster is copied as it was at this virtual time, before that instant's inputs. */
  readonly origin?: number;
  /** Lines to type from the first frame on, each when the one before it has ended. */
  readonly typed?: readonly NodeCommand[];
  /** A path of a node's API to read at every frame, for facts that reports lack. */
  readonly look?: { readonly node: string; readonly path: string };
  /** Names the fork in its `ForkNews`. The host sets it. */
  readonly id?: number;
}

/** The caller's control over a fork, which has no time limit. */
export interface ForkWatch {
  /** Cancels the fork, and any other that is running. */
  readonly signal?: AbortSignal;
  /** Gets the part that is done, from 0 to 1. */
  readonly onProgress?: (part: number) => void;
  /** Gets the recording so far, whenever it has grown. Simulator builds up to 490d5d50 send only the whole. */
  readonly onFrames?: (recording: ForkRecording) => void;
}

export interface ForkedCommand extends ForkAction {
  /**
   * When the command ended, and whether it succeeded. Undefined if it was still running when recording stopped.
   */
  readonly end?: { readonly at: number; readonly isOk: boolean };
  readonly output: string;
}

export interface ForkRecording {
  /** The cluster's state, sampled every `FRAME_US` of virtual time. */
  readonly reports?: readonly ClusterReport[];
  /** The finished scenes that the build of 7d17cb3f sends instead of `reports`. */
  readonly frames?: readonly unknown[];
  readonly commands: readonly ForkedCommand[];
  /** The build records of the recorded span, timed from the fork. Earlier simulator builds send none. */
  readonly builds?: readonly XrayEvent[];
  /** The answers to the request's `look`, one for each frame. */
  readonly looks?: readonly LookAnswer[];
  /** The wall time that copying the cluster took. */
  readonly forkMs: number;
}

/** The news of a running fork. Its commands and builds are complete up to its last frame. */
export interface ForkNews extends Required<Pick<ForkRecording, 'commands' | 'builds' | 'looks'>> {
  readonly id: number;
  /** For each new frame, the difference from the report before it. */
  readonly changes: readonly (Patch | undefined)[];
}

export const FRAME_US = 250_000;
/** The maximum number of nodes that fit in the drawing of a cluster. */
export const MAX_FORK_NODES = 7;
