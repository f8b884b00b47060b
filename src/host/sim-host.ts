/**
 * What a simulated cluster can do beyond `ClusterHost`: headless programs run command lines to their
 * end, go to an instant at full speed, and compare runs by their hash.
 */
import type { ClockState, ClusterHost } from './cluster-host';
import type { ExecAnswer, ExecRequest } from './messages';
import type { Ask } from './questions';

export type { ExecAnswer, ExecRequest };

export interface SimulatedHost extends ClusterHost {
  /** Paused: at full speed until the command has ended. Running: at the set pace. */
  exec(request: ExecRequest): Promise<ExecAnswer>;
  /** The same in a copy of the cluster, at full speed: it leaves no trace. */
  attempt(request: ExecRequest): Promise<ExecAnswer>;
  /** At full speed, whatever the pace, to that virtual instant. */
  runTo(at: number): Promise<void>;
  /** Sends subscribers a complete update now, instead of at the next regular time. */
  refresh(): Promise<void>;
  clock(): Promise<ClockState>;
  traceHash(): Promise<string>;
  /** Asks registries of packages for machines, which stand still meanwhile. Nobody is asked if it is not set. */
  fetchOutside: Ask;
}
