/**
 * Types for a sandbox: a copy of the cluster that its caller advances step by step, and can reset to snapshots.
 */
import type {
  LookAnswer,
  RaisedNotice,
  TargetReport,
  TrialOrder,
  TrialResult,
} from '../../api/index.ts';
import type { ClusterReport, XrayEvent } from './cluster-host.ts';
import type { DrillAnswer, DrillOrder } from './drill-data.ts';
import type { Patch } from './patch.ts';

/** The parts of a step take effect in this order. */
export interface SandboxStep {
  /** The snapshot to restore. Number 0 is the cluster as it was when the sandbox opened. */
  readonly restore?: number;
  readonly files?: readonly ({ node: string; path: string; mode?: number } & (
    | { text: string }
    | { data: Uint8Array }
  ))[];
  readonly chaos?: readonly string[];
  readonly commands?: readonly { node: string; command: string; limitUs?: number }[];
  readonly trial?: TrialOrder;
  readonly drill?: DrillOrder;
  readonly forUs?: number;
  /** The number for a new snapshot, which replaces an earlier one with that number. */
  readonly keep?: number;
  /** How far back the reported traffic goes. */
  readonly trafficUs?: number;
  readonly saves?: boolean;
  /** If set, the report can miss an engine's changes that emit no Docker event, such as a container's uptime. */
  readonly isQuick?: boolean;
  /** Reads without side effects, as `ClusterHost.look` makes them. */
  readonly looks?: readonly { node: string; path: string }[];
}

export interface SandboxState {
  readonly now: number;
  readonly epochUs: number;
  readonly report: ClusterReport;
  /** The latest seconds of each traffic target, by its name. Traffic to a single port has the name ''. */
  readonly traffic: Readonly<Record<string, TargetReport['seconds']>>;
  /** The ID of the newest input, which its effects carry as their cause. Older simulator builds give none. */
  readonly lastInput?: number;
  readonly stdout: string;
  /** The output of the command that failed, and so ended the step. */
  readonly error: string | undefined;
  /** A pack that the step couldn't download. */
  readonly missingPack?: string | undefined;
  /** The run so far, if the step asked for it. */
  readonly run: string | undefined;
  /** The answers to the step's `looks`. Older simulator builds give none. */
  readonly answers?: readonly LookAnswer[];
  /** Those of the whole run. Older simulator builds give none. */
  readonly notices?: readonly RaisedNotice[];
  /** Older simulator builds play no trials or drills. */
  readonly trial?: TrialResult | undefined;
  readonly drill?: DrillAnswer | undefined;
}

/** A state on its way to the caller. Older simulator builds send the whole report instead of its `change`. */
export interface SentSandboxState extends Omit<SandboxState, 'report'> {
  readonly report?: ClusterReport;
  readonly change?: Patch | undefined;
}

export interface Sandbox {
  step(step: SandboxStep): Promise<SandboxState>;
  /** Discards the copy. Until then, the cluster that it was made from waits. */
  close(): Promise<void>;
}

/** The parts of a step take effect in this order. */
export interface BackgroundStep {
  readonly node: string;
  readonly files?: readonly { path: string; text: string; mode?: number }[];
  readonly command?: string;
  /** A path to read, as `ClusterHost.look` does. */
  readonly look?: string;
  /** A step with a trial or a drill's line has no other parts. */
  readonly trial?: TrialOrder;
  readonly drill?: DrillOrder;
}

export interface BackgroundResult {
  /** Undefined if the command didn't end within its limits. */
  readonly exitCode?: number | undefined;
  /** The command's input ID. */
  readonly cause?: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly builds: readonly XrayEvent[];
  readonly answer?: LookAnswer;
  readonly trial?: TrialResult;
  readonly drill?: DrillAnswer;
  /** A pack that the command couldn't download. */
  readonly missingPack?: string;
}

/** A copy that runs alongside the cluster (background.ts). */
export interface BackgroundCopy {
  step(step: BackgroundStep): Promise<BackgroundResult>;
  close(): Promise<void>;
}
