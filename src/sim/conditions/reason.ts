/** The reasons why a check doesn't pass yet, as data. A reason says what was observed, and never the fix. */
import type { StoreProblem, Violation } from '../../api/index.ts';

/** What a condition states, as data. The kind is the example of its pattern. */
export interface Statement {
  readonly kind: string;
  readonly values: readonly string[];
}

export type Reason =
  | { readonly kind: 'too-few' | 'too-many'; readonly have: number; readonly want: number }
  | { readonly kind: 'requests-failed' | 'replicas' | 'outage'; readonly count: number }
  | { readonly kind: 'request-rate'; readonly count: number }
  /** How many of the last requests were answered, and the 95th percentile of their times. */
  | {
      readonly kind: 'answer-time';
      readonly count: number;
      readonly of: number;
      readonly p95Us: number | undefined;
    }
  | { readonly kind: 'update-settings'; readonly count: number; readonly order: string }
  | { readonly kind: 'update-lost-requests'; readonly count: number; readonly name: string }
  | { readonly kind: 'update-not-measured'; readonly name: string }
  | { readonly kind: 'no-stack' | 'not-steady'; readonly name: string }
  /** A failure that wasn't survived, and its cause, each as a sentence. */
  | { readonly kind: 'fatal'; readonly failure: string; readonly cause: string }
  /** `trial` has the lines of the trial that failed. */
  | { readonly kind: 'store-failed'; readonly violation: Violation; readonly trial?: string }
  | { readonly kind: 'store-untested'; readonly problem: StoreProblem }
  | { readonly kind: 'store-held'; readonly count: number }
  | { readonly kind: 'playing' | 'unplayable' | 'traffic-incomplete' }
  | { readonly kind: 'old-task' | 'change-accepted'; readonly name: string }
  | { readonly kind: 'other-sender' | 'other-network'; readonly name: string }
  | { readonly kind: 'other-node'; readonly name: string; readonly node: string }
  | { readonly kind: 'service-image'; readonly value: string }
  | { readonly kind: 'other-port' | RequestEnd; readonly port: number }
  | { readonly kind: 'http-error'; readonly port: number; readonly status: number }
  /** The line that a check script printed for the learner, or Docker's error message. */
  | { readonly kind: 'script-said' | 'docker-error'; readonly text: string }
  /** B in "A while B". */
  | { readonly kind: 'proviso'; readonly sentence: string; readonly statement: Statement }
  | { readonly kind: 'ports'; readonly ports: readonly number[] }
  | { readonly kind: 'containers-left' | 'networks'; readonly names: readonly string[] }
  | {
      readonly kind:
        | Absent
        | 'leader'
        | 'no-network'
        | 'no-volume'
        | 'no-label'
        | 'not-mounted'
        | 'no-secret'
        | 'no-config'
        | 'no-host'
        | 'host-off'
        | 'host-on'
        | 'not-manager'
        | 'not-printed'
        | 'not-run'
        | 'not-requested';
      readonly name: string;
    }
  /** What the object has instead, as Docker spells it. */
  | {
      readonly kind:
        | 'role'
        | 'state'
        | 'exit-code'
        | 'engine'
        | 'availability'
        | 'label'
        | 'mounted-at'
        | 'update-state'
        | 'term'
        | 'timer'
        | 'behind';
      readonly value: string;
    }
  | {
      readonly kind:
        | 'no-swarm'
        | 'in-swarm'
        | 'no-request'
        | 'no-command'
        | 'no-leader'
        | 'not-replicated'
        | 'attached'
        | 'detached'
        | 'not-pushed'
        | 'no-image'
        | 'not-running'
        | 'still-there'
        | 'no-health-check'
        | 'no-traffic'
        | 'no-tasks'
        | 'no-update'
        | 'changing'
        | 'command-running'
        | 'command-failed'
        | 'other-output'
        | 'script-failed'
        | 'script-timed-out';
    };

type RequestEnd = 'refused' | 'reset' | 'unanswered' | 'answered';

export type Absent = 'no-container' | 'no-node' | 'no-place' | 'no-service';
