/** Types for playing a drill on a copy of the cluster, one line at a time (copies/drill-player.ts). */
import type { CommandTrace } from '../../api/index.ts';
import type { Action, NodeCommand } from '../../sim/script/index.ts';
import type { ClusterReport } from './cluster-host.ts';

/** `add` adds a node, unless the cluster has one with that name. */
export type DrillAction = Action | { readonly kind: 'add'; readonly node: string };

export type DrillOrder =
  /** Returns the copy and the limits to the instant at which the copy was made, or to one that was kept. */
  | { readonly kind: 'begin'; readonly from?: number | undefined }
  | { readonly kind: 'keep'; readonly as: number }
  | { readonly kind: 'act'; readonly action: DrillAction }
  /** A bash script. It receives the result of the last typed command. */
  | ({ readonly kind: 'check' } & NodeCommand)
  | { readonly kind: 'read' };

/** The reason why a drill has no verdict. */
export type DrillDoubt =
  | { readonly kind: 'limit' }
  | { readonly kind: 'endless'; readonly command: string; readonly seconds: number }
  | { readonly kind: 'no-pack' }
  /** The script's own failure, such as a `chaos` command that was refused. */
  | { readonly kind: 'stuck'; readonly text: string };

export interface DrillAnswer {
  /** The virtual time after the line. */
  readonly now: number;
  readonly doubt?: DrillDoubt | undefined;
  /** How a check ended. */
  readonly check?: { readonly isOk: boolean; readonly output: string };
  /** The input ID of the last typed command, if it failed. */
  readonly failedCommand?: number | undefined;
  /** The answer to `read`. */
  readonly state?: { readonly report: ClusterReport; readonly commands: readonly CommandTrace[] };
}
