/** The reasons why a check doesn't pass yet, as data. */

export type Reason =
  | { readonly kind: 'too-few' | 'too-many'; readonly have: number; readonly want: number }
  | { readonly kind: 'requests-failed'; readonly count: number }
  | { readonly kind: 'update-lost-requests'; readonly count: number; readonly name: string }
  | { readonly kind: 'update-not-measured'; readonly name: string }
  | { readonly kind: 'no-stack' | 'not-steady'; readonly name: string }
  /** A failure that wasn't survived, and its cause, each as a sentence. */
  | { readonly kind: 'fatal'; readonly failure: string; readonly cause: string }
  | { readonly kind: 'playing' | 'unplayable' }
  | {
      readonly kind: 'request-ended';
      readonly port: number;
      readonly how: 'answered' | 'refused' | 'reset' | 'http-error' | 'unanswered';
    }
  | { readonly kind: 'old-task' | 'change-accepted'; readonly name: string }
  | { readonly kind: 'service-image'; readonly value: string }
  | { readonly kind: 'other-port'; readonly port: number }
  | { readonly kind: 'ports'; readonly ports: readonly number[] }
  | { readonly kind: 'containers-left' | 'networks'; readonly names: readonly string[] }
  | {
      readonly kind: Absent | 'leader' | 'no-network' | 'no-label' | 'not-mounted';
      readonly name: string;
    }
  /** What the object has instead, as Docker spells it. */
  | {
      readonly kind: 'role' | 'state' | 'engine' | 'availability' | 'label' | 'mounted-at';
      readonly value: string;
    }
  | {
      readonly kind:
        | 'no-swarm'
        | 'no-leader'
        | 'not-replicated'
        | 'attached'
        | 'detached'
        | 'not-pushed'
        | 'no-image'
        | 'still-there'
        | 'no-health-check'
        | 'no-traffic';
    };

export type Absent = 'no-container' | 'no-node' | 'no-place' | 'no-service';
