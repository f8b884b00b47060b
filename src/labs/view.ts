/** What checks of labs look at, and what comes of it. */
import type { NodeScreen } from '../api';

/** What a check looks at. */
export interface LabView {
  readonly screens: Readonly<Record<string, NodeScreen>>;
  /** What each node's terminals have printed since the step began. */
  readonly printed: Readonly<Record<string, string>>;
  /** Exit codes of the scripts that checks have, by `scriptKey`; none for those that have not ended. */
  readonly scripts?: Readonly<Record<string, number>>;
}

export interface CheckResult {
  readonly done: boolean;
  /** How far it is: "2 of 5 so far"; '' where there is nothing between no and yes. */
  readonly progress: string;
  /** Whether some of it is there. */
  readonly begun: boolean;
  /** It may hold for an instant by accident, and counts for good only if the next look finds it too. */
  readonly isUnsure?: boolean;
}

export const NOT_YET: CheckResult = { done: false, progress: '', begun: false };

type Cluster = NonNullable<NodeScreen['cluster']>;

/** Who leads. One that was cut off still believes it for a while, in an older term. */
export function leaderOf(screens: LabView['screens']): NodeScreen | undefined {
  let leader: NodeScreen | undefined;
  for (const screen of Object.values(screens)) {
    if (screen.power !== 'on' || screen.raft?.role !== 'leader') continue;
    if (screen.raft.term > (leader?.raft?.term ?? -1)) leader = screen;
  }
  return leader;
}

/** The cluster as its leader holds it; while nobody leads, as one of the managers last heard. */
export function clusterOf({ screens }: LabView): Cluster | undefined {
  const last = () => Object.values(screens).find((s) => s.power === 'on' && s.cluster);
  return leaderOf(screens)?.cluster ?? last()?.cluster;
}
