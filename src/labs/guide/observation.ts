/** The guide's inputs: an observation of the learner's run, and what it remembers of earlier ones. */
import type { CommandFacts } from '../../model/commands/facts.ts';
import type { LabView } from '../../sim/conditions/view.ts';
import type { ObjectId } from '../effects/object-id.ts';
import type { Rehearsal, StepRehearsal } from '../effects/rehearsal.ts';
import type { Scene, State } from '../effects/state.ts';
import type { Check, Lab, LabStep } from '../lab/lab.ts';
import type { LabProgress } from '../progress/progress.ts';
import type { Difference } from './difference.ts';
import type { Expected } from './expected.ts';

/** `assumed`: Drydock can't tell what the learner did, but nothing waits for it any more. */
export interface Result {
  readonly kind: 'same' | 'different' | 'assumed';
  readonly at: number;
  /** The rule that decided (rules.ts). */
  readonly rule:
    | 'printed command'
    | 'same actions'
    | 'unreadable file'
    | 'same objects'
    | 'goals met'
    | 'claim holds'
    | 'look skipped';
}

/** One for each line. Undefined means "not yet". */
export type Results = readonly (Result | undefined)[];

/**
 * What followed from another setting (consequence.ts). The first three kinds are about the latest command, and
 * become `earlier` with the next one.
 */
export type Consequence =
  | { readonly kind: 'failed' | 'succeeded' | 'output' | 'earlier' }
  | { readonly kind: 'requests'; readonly count: number }
  | { readonly kind: 'unmet'; readonly check: Check };

/** Where the step's text isn't about the learner's run (departure.ts). */
export interface Departure {
  /** The indexes of the cards that describe only what the lab's command does. */
  readonly cards: readonly number[];
  /** The objects that the learner's command removed, and that the lab's keeps. */
  readonly gone: readonly ObjectId[];
}

/** The learner's command that led to a difference. */
export interface Blame {
  readonly id: number;
  readonly text: string;
  /** What it did to the object. Undefined if the difference is only known to have come after it. */
  readonly did:
    | 'removed'
    | 'forced'
    | 'stopped'
    | 'interrupted'
    | 'paused'
    | 'started'
    | 'powered-off'
    | 'powered-on'
    | 'left'
    | 'joined'
    | 'swarm'
    | 'new-swarm'
    | 'no-traffic'
    | undefined;
}

/** What the guide remembers of one attempt at a step. */
export interface GuideState {
  readonly step: number;
  /** The virtual time of the first observation. */
  readonly openedAt?: number;
  /** The number of the traffic's requests that had failed by then. */
  readonly failedBefore?: number;
  /** The time since which the step's goals have been met. */
  readonly solvedAt?: number | undefined;
  /** The changes that the learner has made as the lab does, by line. Later work may hide them. */
  readonly reached: Readonly<Record<number, Result>>;
  readonly differences: readonly Difference[];
  readonly consequence?: Consequence | undefined;
  readonly departure?: Departure | undefined;
  /** The keys of the differences that earlier steps have told, and of all that the step began with. */
  readonly said: readonly string[];
  readonly inherited: readonly string[];
  /** The step's `assume` checks that have held in this attempt, and those that are false now. */
  readonly held: readonly Check[];
  readonly broken: readonly Check[];
  readonly wasBlocked?: boolean;
  /** For each difference and false assumption: the command behind it, and when it was first seen (blame.ts). */
  readonly blamed?: Readonly<Record<string, Blame | undefined>>;
  readonly seenAt?: Readonly<Record<string, number>>;
}

export interface Observation {
  readonly lab: Lab;
  /** The steps that have been rehearsed so far. In the others, only printed commands, files and goals count. */
  readonly rehearsal: Rehearsal;
  readonly progress: LabProgress;
  readonly view: LabView & Scene;
  readonly now: number;
  /** The time at which a file was last saved without a command. */
  readonly editedAt: number;
  /** The answer to an earlier `reads`. */
  readonly survey?: Survey | undefined;
  /** Whether the learner has begun to work on the step. */
  readonly isTouched: boolean;
  /** Set on real nodes and earlier simulator builds. */
  readonly isOtherEngine?: boolean;
  /** Set in an assignment. */
  readonly isGraded?: boolean;
  /** Set if the learner has come back to the step, and the cluster is past it. */
  readonly isRevisit?: boolean;
}

/** An observation with its step, and what the lab's run says about that step. Every rule reads this. */
export interface Seen extends Observation, Expected {
  readonly step: LabStep;
  readonly played: StepRehearsal | undefined;
  readonly commands: readonly CommandFacts[];
}

/** The part of an observation that advice needs. */
export type Situation = Pick<Observation, 'lab' | 'rehearsal' | 'progress' | 'view'>;

interface Survey {
  readonly stamp: string;
  readonly objects: State;
  /** The cluster's time when the reading ended. It can be later than the last update, and show a newer command. */
  readonly at?: number | undefined;
}
