/**
 * Events that a node reports in addition to its current state, such as task changes and copy-ups, for the views
 * that explain Docker's internals. The code calls them X-ray records. They are stamped with virtual time, and
 * the page keeps only the most recent ones.
 */
import type { ProtocolRecord } from './protocol-xray.ts';
import type { HopRecord } from './hops.ts';
import type { FaultRecord } from '../lib/base/index.ts';
import type { BuildXrayRecord } from './build-xray.ts';
import type { CommandReport } from './command-trace.ts';

/** A task state change, made on the task's node or decided by the leader. */
export interface TaskRecord {
  readonly kind: 'task';
  readonly task: string;
  readonly service: string;
  readonly state: string;
  /** Docker's own `Status.Err` or `Status.Message`. */
  readonly text: string;
}
/**
 * A copy-up: a file was copied from a read-only layer to the container's writable layer before being
 * modified.
 */
export interface CopyUpRecord {
  readonly kind: 'copy-up';
  /** The container's ID, or '' if the filesystem doesn't belong to a container. */
  readonly container: string;
  /** Path inside the container. */
  readonly path: string;
  readonly type: 'file' | 'dir' | 'other';
  readonly bytes: number;
  /** The virtual time that the copy took. */
  readonly us: number;
}
export type DemoLine =
  | { readonly kind: 'said' | 'answer'; readonly text: string }
  | {
      readonly kind: 'typed';
      /** The node that the command was typed on; '' for an action on the whole cluster. */
      readonly node: string;
      readonly text: string;
      /** The condition that the demo is waiting for, or ''. */
      readonly until: string;
    }
  | DemoBeat;
/** A beat: one step of a failure demo, which acts on the cluster and then pauses with a caption. */
export interface DemoBeat {
  readonly kind: 'beat';
  /** The caption that is shown when this demo step pauses. */
  readonly text: string;
  /** The virtual times at which this demo step started and paused. */
  readonly from: number;
  readonly to: number;
  /** The node that the demo script's `{leader}` placeholder refers to when this demo step pauses. */
  readonly leader: string;
  /** Why this demo step didn't go as scripted. `at` is the line of the script, counted from 0. */
  readonly problem?: { readonly at: number; readonly text: string };
  /**
   * Set if this demo step ends by waiting for a condition that was already true when the step started,
   * which is a mistake in the demo. The value is the script line of that `wait`.
   */
  readonly wasMet?: number;
}
/** Progress of a failure demo: the commands and output since the last record. */
export interface DemoRecord {
  readonly kind: 'demo';
  readonly name: string;
  readonly lines: readonly DemoLine[];
  readonly state: 'running' | 'done' | 'failed' | 'stopped';
}
/** A setting that was accepted, but whose effect isn't simulated (`Runtime.notice`). */
export interface NoticeRecord {
  readonly kind: 'notice';
  readonly subject: string;
  readonly text: string;
}
/** A notice, with the node that raised it first. */
export interface RaisedNotice extends Omit<NoticeRecord, 'kind'> {
  readonly node: string;
}
export type XrayRecord =
  | CommandReport
  | NoticeRecord
  | DemoRecord
  | FaultRecord
  | HopRecord
  | TaskRecord
  | ProtocolRecord
  | CopyUpRecord
  | BuildXrayRecord;
