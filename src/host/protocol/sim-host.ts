/**
 * Features of a simulated cluster beyond `ClusterHost`. Headless programs use them to run command lines to
 * completion, advance to a time at full speed, and compare runs by hash.
 */
import type { ClockState, ClusterHost } from './cluster-host.ts';
import type { ForkRecording, ForkRequest, ForkWatch } from './fork-data.ts';
import type { AttemptRequest, ExecAnswer, ExecRequest } from './messages.ts';
import type { Ask } from '../sources/questions.ts';
import type { MissingPack } from '../packs/missing-pack.ts';
import type { BackgroundCopy, Sandbox } from './sandbox-data.ts';

export type { AttemptRequest, ExecAnswer, ExecRequest };

export interface SimulatedHost extends ClusterHost {
  /** Runs a command to completion: at full speed if paused, otherwise at the set speed. */
  exec(request: ExecRequest): Promise<ExecAnswer>;
  /** Runs a command at full speed in a copy of the cluster, without side effects. */
  attempt(request: AttemptRequest): Promise<ExecAnswer>;
  /**
   * Runs timed actions in a copy of the cluster and records what happens, for one side of a what-if comparison.
   * Resolves to an error message on failure.
   */
  fork(request: ForkRequest, watch?: ForkWatch): Promise<ForkRecording | string>;
  /** Opens a copy of the cluster to experiment on. */
  sandbox(): Promise<Sandbox>;
  /** Opens a copy that the cluster doesn't wait for. `signal` closes it, and rejects its pending step. */
  background(signal?: AbortSignal): Promise<BackgroundCopy>;
  /** When a long dry run or fork last reported progress (`performance.now`). No updates arrive during one. */
  readonly copyHeardMs: number;
  /** The number of `look` calls that haven't been answered yet. */
  readonly pendingLooks: number;
  /** Runs the simulation to virtual time `at` as fast as possible, regardless of the speed setting. */
  runTo(at: number): Promise<void>;
  /** Sends subscribers a complete state update now, without waiting for the next periodic one. */
  refresh(): Promise<void>;
  clock(): Promise<ClockState>;
  traceHash(): Promise<string>;
  /**
   * The first pack that has failed to download since a run was loaded, apart from failures that the run recorded.
   */
  missingPack(): Promise<MissingPack | undefined>;
  /** Whether the run has a terminal on this node that `openTerminal` would show, instead of starting a shell. */
  hasUnopened(node: string): boolean;
  /** Ends the cluster's worker without waiting for it, unlike `stop`. */
  kill(): void;
  /**
   * If assigned, receives the output of every terminal, including those of a loaded run that nobody has opened.
   */
  onOutput?: (terminal: string, text: string) => void;
  /**
   * Queries package registries on behalf of nodes, which are paused during the query. Unless the caller
   * assigns this function, no registry is contacted.
   */
  fetchOutside: Ask;
}
