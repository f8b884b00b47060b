/** Types for the results of playing failures on a stack. All but `Pool` and `Watch` are plain data. */
import type { Sandbox } from '../../host/index.ts';
import type { Scenario } from '../../sim/loop/index.ts';
import type { StackEdit, StackPlan } from '../stack/plan.ts';
import type { Subject } from '../why/chain.ts';
import type { Verdict } from './verdict.ts';

/** The clusters that runs are spread over. */
export interface Pool {
  /** The largest number of clusters that run at once. */
  readonly size: number;
  /** Starts a cluster, which ends when its sandbox closes. */
  open(scenario: Partial<Scenario>): Promise<Sandbox>;
}

export interface Watch<Result> {
  /** Stops early. The call then resolves to what is known so far. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((soFar: Result) => void) | undefined;
}

export type ServiceFailureKind = 'killed' | 'hung' | 'update' | 'update-exits' | 'update-500';
export type NodeFailureKind =
  | 'node-lost'
  | 'leader-lost'
  | 'rebooted'
  | 'docker-restarted'
  | 'drained'
  | 'cut-off'
  | 'registry-down';

/** Services have their names in the file. `deploy` is for a service that doesn't work to begin with. */
export type Failure =
  | { readonly kind: ServiceFailureKind | 'deploy'; readonly service: string }
  | { readonly kind: NodeFailureKind; readonly node: string };

/** The assumptions of one run. What the user has stated about a service overrides them. */
export interface Variant {
  readonly start: 'fast' | 'slow';
  readonly sigterm: 'graceful' | 'ignore';
}

export type Cause = {
  readonly service: string;
  /** The run avoided this only through the node that the scheduler happened to choose. */
  readonly isLuck?: true;
} & (
  | { readonly kind: 'clean-exit'; readonly condition: string }
  | { readonly kind: 'volume-left'; readonly from: string; readonly to: string }
  | { readonly kind: 'no-node' | 'task-fails' | 'task-logs' | 'no-answer'; readonly error: string }
  | {
      readonly kind:
        | 'no-volume'
        | 'not-restarted'
        | 'no-quorum'
        | 'no-image'
        | 'hang-unnoticed'
        | 'hang-noticed'
        | 'broken-unnoticed'
        | 'no-rollback'
        | 'rolled-back'
        | 'update-paused'
        | 'update-stuck'
        | 'stopped-first'
        | 'not-ready'
        | 'healthy-too-early'
        | 'only-replica'
        | 'same-node'
        | 'waits-for-node'
        | 'still-routed'
        | 'requests-fail'
        | 'keeps-failing'
        | 'unsettled'
        | 'fewer-replicas'
        | 'unmanaged'
        | 'no-worse'
        | 'all-replaced'
        | 'none';
    }
);

/** A run's requests, in equal spans of time. */
export type Strip = readonly ('ok' | 'some' | 'failed')[];

/** The effect of one run on one service. */
export interface Effect {
  readonly service: string;
  readonly isMonitor: boolean;
  readonly verdict: Verdict;
  /** The verdict if data didn't matter. */
  readonly availability: Verdict;
  readonly cause: Cause;
  readonly outageUs: number;
  readonly errorsUs: number;
  readonly strip: Strip;
  /** Whether the damage lasts, but some requests still succeed. */
  readonly isPartial: boolean;
  /** The virtual time that shows the effect best. */
  readonly at: number;
}

export interface Run {
  readonly variant: Variant;
  /** For a killed or hung container: its index among the service's replicas. */
  readonly replica: number;
  /** One for each service: the worst first, and a cause before its consequences. */
  readonly effects: readonly Effect[];
  /** The time until the last replacement task ran. Undefined if no task was replaced. */
  readonly recoveryUs: number | undefined;
}

export type Range = readonly [least: number, most: number];

export interface Finding {
  /** Unique in a report, such as `killed:api`. */
  readonly id: string;
  readonly failure: Failure;
  /** The verdict, service, cause, strip and extent of the worst run. */
  readonly verdict: Verdict;
  readonly service: string;
  readonly isMonitor: boolean;
  readonly cause: Cause;
  readonly strip: Strip;
  readonly isPartial: boolean;
  /** The verdict of the best run. */
  readonly atBest: Verdict;
  /** The assumptions that `verdict` needs. Empty if it holds under all of them. */
  readonly dependsOn: Partial<Variant>;
  readonly outageUs: Range;
  readonly errorsUs: Range;
  readonly recoveryUs: Range | undefined;
  /** The other services that suffer. */
  readonly alsoAffected: readonly { readonly service: string; readonly verdict: Verdict }[];
  /** Worst first. */
  readonly runs: readonly Run[];
}

/** A limit on what the runs show. */
export type Note = ServiceNote | { readonly kind: 'variants' | 'balancer' | 'few-requests' };

type ServiceNote = { readonly service: string } & (
  | { readonly kind: 'start-limited'; readonly startUs: number }
  | { readonly kind: 'partly-up'; readonly running: number; readonly desired: number }
  | { readonly kind: 'no-traffic' | 'left-out' | 'own-check' }
);

export interface Report {
  readonly plan: StackPlan;
  /** One for each failure that was played, including the harmless ones. Worst first. */
  readonly findings: readonly Finding[];
  readonly notes: readonly Note[];
  /** Those of the plan's `tagChecks` that apply. */
  readonly missingTags?: StackPlan['tagChecks'];
  /** The number of failures to play, or 0 while the stack is being deployed. */
  readonly total: number;
  readonly isComplete: boolean;
  /** Docker's message, if it refused to deploy the stack. */
  readonly error?: string;
}

export type Change = { readonly service: string } & (
  | { readonly kind: 'pin'; readonly node: string }
  | {
      readonly kind:
        | 'volume'
        | 'health-check'
        | 'start-first'
        | 'stop-first'
        | 'rollback'
        | 'one-at-a-time'
        | 'restart-always'
        | 'unpin'
        | 'spread'
        | 'replicas'
        | 'start-period'
        | 'vip'
        | 'traefik-vip';
    }
);

/** Changes to the file that helped under every assumption. */
export interface Fix {
  readonly changes: readonly Change[];
  readonly edits: readonly StackEdit[];
  /** The plan of the edited file, whose text is in `plan.input`. */
  readonly plan: StackPlan;
  /** The same failure with the edited file. */
  readonly after: Finding;
  /** The failures that now cause more downtime, or lose data. */
  readonly worse: readonly { readonly before: Verdict; readonly after: Finding }[];
  /** The number of other failures that were played again so far, and the number to play. */
  readonly replayed: number;
  readonly total: number;
  /** The ID of the lab that teaches the change. */
  readonly lab: string;
}

export interface Advice {
  /** The ID of the finding. */
  readonly finding: string;
  readonly fix: Fix | undefined;
  /** The sets of changes that didn't help. */
  readonly rejected: readonly (readonly Change[])[];
  /** The service didn't come up with the health check that was tried. */
  readonly isCheckUnusable?: boolean;
  readonly isComplete: boolean;
}

/** All fixes together, and the results of every failure with them. */
export interface Patch {
  readonly changes: readonly Change[];
  /** Its plan has the edited file. */
  readonly after: Report;
  readonly worse: Fix['worse'];
}

/** A finding's worst run, for `loadRun`. */
export interface Replay {
  readonly run: string;
  /** The virtual times of the failure, and of the moment that shows its effect. */
  readonly failedAt: number;
  readonly at: number;
  /** The subject for **Why?** at that moment. */
  readonly subject: Subject;
}
