/** Inputs and results of lab checks. */
import type { CommandTrace, NodeScreen, RequestReport } from '../../api/index.ts';
import type { Reason } from './reason.ts';

/** The cluster state that a lab check inspects. */
export interface LabView {
  readonly screens: Readonly<Record<string, NodeScreen>>;
  /** Output of each node's terminals since the step started. */
  readonly printed: Readonly<Record<string, string>>;
  /** The commands typed since the step started. Undefined if the cluster reports none. */
  readonly commands?: readonly CommandTrace[] | undefined;
  /** The results of the requests that `chaos traffic` has sent, if any. */
  readonly requests?: RequestReport | undefined;
  /** The results of check scripts, by `scriptKey`, and of "survives" checks. */
  readonly scripts?: ScriptResults;
}

/** 0 for a pass. A failure has its reason, or only an exit code if nobody will be told why. */
export type ScriptResults = Readonly<Record<string, number | Reason>>;

export interface CheckResult {
  readonly done: boolean;
  /** What was observed instead. */
  readonly reason?: Reason;
  /** Whether the learner has made partial progress on the check. */
  readonly begun: boolean;
  /**
   * True if the check may have passed on a transient state, such as a container that runs for only a moment. The
   * pass then counts only if the next evaluation passes too.
   */
  readonly isUnsure?: boolean;
  /** Set by the guide while a goal that was met is false. */
  readonly hasLapsed?: boolean;
  /** For a drill: the virtual time of the copy that it ran on. */
  readonly at?: number | undefined;
  /** For a drill: a digest of the files and the deployment at that time. */
  readonly stamp?: string | undefined;
}

export const NOT_YET: CheckResult = { done: false, begun: false };

type Cluster = NonNullable<NodeScreen['cluster']>;

/**
 * The current leader. A partitioned leader still considers itself the leader for a while, but in an older
 * term.
 */
export function leaderOf(screens: LabView['screens']): NodeScreen | undefined {
  let leader: NodeScreen | undefined;
  for (const screen of Object.values(screens)) {
    if (screen.power !== 'on' || screen.raft?.role !== 'leader') continue;
    if (screen.raft.term > (leader?.raft?.term ?? -1)) leader = screen;
  }
  return leader;
}

/** The leader's view of the cluster or, while there is no leader, a manager's last known view. */
export function clusterOf({ screens }: LabView): Cluster | undefined {
  const last = () => Object.values(screens).find((s) => s.power === 'on' && s.cluster);
  return leaderOf(screens)?.cluster ?? last()?.cluster;
}
