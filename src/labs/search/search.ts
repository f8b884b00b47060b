/** The search for a short run in which a store breaks its promise. */
import { TRIAL_LIMITS } from '../../api/index.ts';
import type {
  Doubt,
  NodeScreen,
  StoreProblem,
  Trial,
  TrialEvent,
  TrialOrder,
} from '../../api/index.ts';
import type { TrialRecording, TrialResult, Violation } from '../../api/index.ts';
import { replicasOf, swarmOf, type StoreGoal } from './goal.ts';
import { violationOf } from './judge.ts';
import { withCause } from './missing-replicas.ts';
import { relevantIn, type Relevant } from './relevance.ts';
import { leaderIn, type StoreTraits } from './restarts.ts';
import { CHECK_TRIALS } from './seeded.ts';
import { shrink } from './shrink.ts';
import { losesWrites, nodesOf, stepsOf } from './trial-text.ts';
import { SEARCH_TRIALS, trialsOfSearch } from './varied.ts';

export { SEARCH_TRIALS };

const MAX_NODES = 10;
/** The search gives up after this many trials without a verdict. */
const MAX_DOUBTS = 3;
/** Less than half the time between a node's heartbeats. */
const POSTPONE_US = 2_000_000;

/** A copy of the cluster: a `Sandbox` or a `BackgroundCopy`. */
export interface TrialCopy {
  step(step: { node: string; trial: TrialOrder }): Promise<{ trial?: TrialResult | undefined }>;
  close(): Promise<void>;
}

export type SearchProgress =
  | { readonly kind: 'playing'; readonly number: number; readonly of: number }
  /** Trial `number` failed with `from` events, of which `left` are still there. */
  | {
      readonly kind: 'shrinking';
      readonly number: number;
      readonly from: number;
      readonly left: number;
    };

export interface SearchOptions {
  readonly screens: Readonly<Record<string, NodeScreen>>;
  /** Returns undefined for a cluster that can't be copied. The search closes the copy. */
  readonly open: () => Promise<TrialCopy> | TrialCopy | undefined;
  /** Selects other seeded trials. */
  readonly seed?: number;
  readonly trialCount?: number;
  /** Makes the search reject with the signal's reason. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: SearchProgress) => void;
}

export interface Failure {
  readonly kind: 'failed';
  /** The trial's position in the search, from 1. */
  readonly number: number;
  /** The trial as it first failed. */
  readonly original: Trial;
  /** The events that are left after shrinking, which the other fields describe. */
  readonly events: readonly TrialEvent[];
  readonly recording: TrialRecording;
  readonly violation: Violation;
  readonly relevant: Relevant;
}

export type SearchResult =
  | Failure
  /** `count` trials had a verdict, and `doubts` has an entry for each that had none. */
  | {
      readonly kind: 'no-failure';
      readonly count: number;
      readonly doubts: readonly Doubt[];
      /** Trials were to lose unsynced writes, but the store's language can't have any. */
      readonly isSyncUntested?: boolean;
    }
  /** `output` is the end of what a build or a replica printed. */
  | { readonly kind: 'not-ready'; readonly problem: StoreProblem; readonly output?: string };

/** Plays the stored trials and then seeded ones, and shrinks the first that fails. Its run is saved. */
export const breakStore = (goal: StoreGoal, options: SearchOptions): Promise<SearchResult> =>
  search(goal, options, Math.max(goal.trials.length, options.trialCount ?? SEARCH_TRIALS), true);

/** Plays only the trials that goals and grades use, and doesn't shrink. */
export const checkStore = (goal: StoreGoal, options: SearchOptions): Promise<SearchResult> =>
  search(goal, options, options.trialCount ?? (goal.trials.length || CHECK_TRIALS), false);

function problemWith({ port, trials }: StoreGoal, replicas: string[]): StoreProblem | undefined {
  const count = replicas.length;
  if (count < TRIAL_LIMITS.minReplicas || count > TRIAL_LIMITS.maxReplicas)
    return { kind: 'replica-count', port, count };
  const node = trials
    .flatMap(({ events }) => events)
    .flatMap(nodesOf)
    .find((name) => !replicas.includes(name));
  return node === undefined ? undefined : { kind: 'no-replica', node };
}

function trialsFor(
  { trials, isInLab }: StoreGoal,
  replicas: string[],
  seed: number,
  count: number,
  traits?: StoreTraits,
) {
  const testsSync = !isInLab || trials.some(({ events }) => events.some(losesWrites));
  const seeded = trialsOfSearch(seed, count - trials.length, replicas, testsSync, traits);
  return [...trials, ...seeded].slice(0, count);
}

/** Whether Swarm gives up on a node during a long fault depends on the time of its last heartbeat. */
const postponed = (events: readonly TrialEvent[]): TrialEvent[] =>
  events.map((event) =>
    event.kind === 'limit' ? event : { ...event, atUs: event.atUs + POSTPONE_US },
  );

const UNPLAYABLE = { kind: 'not-ready', problem: { kind: 'unplayable' } } as const;

async function search(goal: StoreGoal, options: SearchOptions, count: number, shrinks: boolean) {
  const { screens, open, seed = 0, signal, onProgress } = options;
  if (Object.keys(screens).length > MAX_NODES) return UNPLAYABLE;
  const { port, promise, api } = goal;
  const replicas = replicasOf(screens, port).map(({ node }) => node);
  const problem = problemWith(goal, replicas);
  if (problem) return { kind: 'not-ready', problem: withCause(problem, screens) } as const;
  const copy = await open();
  if (!copy) return UNPLAYABLE;
  const settleUs = promise.kind === 'convergent' ? promise.withinUs : TRIAL_LIMITS.settleUs;

  const play = async (events: readonly TrialEvent[], saves = false) => {
    signal?.throwIfAborted();
    const order = { port, api, replicas, events, settleUs, saves };
    const { trial = UNPLAYABLE } = await copy.step({ node: replicas[0] ?? '', trial: order });
    signal?.throwIfAborted();
    if (trial.kind !== 'played') return trial;
    const { recording } = trial;
    const violation = violationOf(recording, promise);
    return violation ? ({ kind: 'failed', events, recording, violation } as const) : trial;
  };

  const shrunk = async (
    { events, violation }: Pick<Failure, 'events' | 'violation'>,
    number: number,
  ) => {
    const from = stepsOf(events).length;
    const report = (left: readonly TrialEvent[]) =>
      onProgress?.({ kind: 'shrinking', number, from, left: stepsOf(left).length });
    report(events);
    const needed = await shrink(events, async (fewer) => {
      const outcome = await play(fewer);
      const fails = outcome.kind === 'failed' && outcome.violation.kind === violation.kind;
      if (fails) report(fewer);
      return fails;
    });
    return play(needed, true);
  };

  const plan = (traits?: StoreTraits) => trialsFor(goal, replicas, seed, count, traits);
  const aimed = (first: readonly TrialRecording[]) =>
    plan({ leader: leaderIn(first, replicas), ...swarmOf(screens, port) });
  try {
    return await playAll(plan(), aimed, async ({ events }, number) => {
      onProgress?.({ kind: 'playing', number, of: count });
      let outcome = await play(events);
      const isReplaced = outcome.kind === 'no-verdict' && outcome.doubt.kind === 'majority-down';
      if (isReplaced && number > goal.trials.length + CHECK_TRIALS)
        outcome = await play(postponed(events));
      return outcome.kind === 'failed' && shrinks ? shrunk(outcome, number) : outcome;
    });
  } finally {
    await copy.close();
  }
}

type Outcome = TrialResult | Pick<Failure, 'kind' | 'events' | 'recording' | 'violation'>;

/** The first trials are the same for every store. From their recordings, `aimed` plans the later ones again. */
async function playAll(
  planned: readonly Trial[],
  aimed: (first: readonly TrialRecording[]) => readonly Trial[],
  play: (trial: Trial, number: number) => Promise<Outcome>,
): Promise<SearchResult> {
  const doubts: Doubt[] = [];
  const first: TrialRecording[] = [];
  let trials = planned;
  let canLoseWrites = false;
  let number = 0;
  while (number < trials.length && doubts.length < MAX_DOUBTS) {
    if (number === CHECK_TRIALS) trials = aimed(first);
    const original = trials[number++]!;
    const outcome = await play(original, number);
    if (outcome.kind === 'not-ready') return outcome;
    if (outcome.kind === 'failed') {
      const relevant = relevantIn(outcome.recording, outcome.violation);
      return { ...outcome, number, original, relevant };
    }
    if (outcome.kind === 'no-verdict') doubts.push(outcome.doubt);
    else if (number <= CHECK_TRIALS) first.push(outcome.recording);
    canLoseWrites ||= outcome.kind === 'played' && outcome.recording.canLoseWrites === true;
  }
  const testsSync = trials.slice(0, number).some(({ events }) => events.some(losesWrites));
  const untested = testsSync && !canLoseWrites && { isSyncUntested: true };
  return { kind: 'no-failure', count: number - doubts.length, doubts, ...untested };
}
