/**
 * Seeded trials for state that a store keeps only in memory, such as a counter, a term, a vote or a promise. Peers
 * soon repair most of it, so these trials use a replica right after its restart, and choose whom it hears from.
 * Untranslated: its strings name random streams.
 */
import type { FaultCue, Trial, TrialRecording } from '../../api/index.ts';
import { MILLISECOND_US, RandomStream } from '../../lib/base/index.ts';
import { LONG_MS, Plan } from './plan.ts';

export interface StoreTraits {
  /** Any replica, if the store has no leader. */
  readonly leader: string;
  /** Swarm needs about 6 seconds and a manager to restart a task. A plain container is back within one. */
  readonly isService: boolean;
  readonly managers?: readonly string[];
}

/** The replica that sent the most before the first fault of these trials, which all start from the same state. */
export function leaderIn(
  recordings: readonly TrialRecording[],
  replicas: readonly string[],
): string {
  const senders = recordings.flatMap(({ messages, faults }) => {
    const calmUntil = Math.min(...faults.map(({ from }) => from));
    return messages.filter(({ kind, sentAt }) => kind !== 'answer' && sentAt < calmUntil);
  });
  const sentBy = (node: string) => senders.filter(({ from }) => from === node).length;
  return replicas.toSorted((a, b) => sentBy(b) - sentBy(a))[0]!;
}

/** The leader and two other replicas. */
type Cast = readonly [leader: string, first: string, second: string];
type Round = (plan: Plan, cast: Cast, traits: StoreTraits) => void;

const restartOf = (node: string): FaultCue => ({ kind: 'restart', node });
const answerOf = (node: string, peer: string, count = 1): FaultCue => ({
  kind: 'answers',
  node,
  peer,
  count,
});

/** Splits the other replicas into two sides, so that `near` and `far` each need `pivot` for a majority. */
function split(plan: Plan, pivot: string, near: string, far: string, forMs: number) {
  const rest = plan.replicas.filter((node) => ![pivot, near, far].includes(node));
  const nearSide = [near, ...rest.splice(0, Math.ceil(rest.length / 2))];
  const farSide = [far, ...rest];
  for (const node of nearSide) cut(plan, node, farSide, forMs);
  return { nearSide, farSide };
}

function cut(plan: Plan, node: string, peers: readonly string[], forMs: number, after?: FaultCue) {
  for (const peer of peers) plan.fault({ kind: 'cut', node, peer }, forMs, after);
}

/** The node crashes while its answer is still on the way. */
function crashAfterAnswer(plan: Plan, node: string, peer: string, count = 1): FaultCue {
  const cue = answerOf(node, peer, count);
  plan.fault({ kind: 'delay', node, peer, byUs: 20 * MILLISECOND_US }, 2000);
  plan.fault({ kind: 'crash', node }, 100, cue);
  return cue;
}

/** A replica restarts cut off from its peers, and is used at once. With `downMs`, it has missed a write. */
function usedAlone(plan: Plan, node: string, peer: string, downMs = 0): void {
  for (let count = 0; count < 2; count++) {
    plan.write(node);
    plan.wait(200);
  }
  plan.fault({ kind: 'crash', node }, downMs || 100);
  // A store may wait for its peers at first, and give up after some seconds.
  plan.fault({ kind: 'isolate', node }, 5000, restartOf(node));
  if (downMs > 0) {
    plan.wait(100);
    // Some stores notice the silence only when they have work to do.
    plan.read(peer);
    plan.wait(downMs - 700);
    plan.write(peer);
  }
  plan.waitFor(node);
  plan.read(node);
  plan.wait(200);
  plan.write(node);
}

/** A replica forgets what it answered to a slow peer. It serves the other side, and then the peer goes on. */
function forgottenAnswer(kind: 'read' | 'write', isLeaderSlow: boolean): Round {
  return (plan, [leader, first, second], { isService, managers }) => {
    const [peer, other] = isLeaderSlow ? [leader, first] : [first, leader];
    // A manager that pauses restarts no task, and may then replace other replicas.
    const [slow, node] = isService && managers?.includes(peer) ? [second, peer] : [peer, second];
    const pauseMs = isService ? 7400 : 2500;
    split(plan, node, slow, other, pauseMs + 2000);
    plan.fault({ kind: 'freeze', node: slow }, pauseMs, crashAfterAnswer(plan, node, slow));
    plan[kind](slow);
    plan.waitFor(node);
    plan.write(other);
    plan.wait(300);
    plan.read(slow);
    plan.wait(1800);
    plan.read(other);
  };
}

/** A replica acknowledges a write to a peer and crashes. It is then the other side's only source of that write. */
const forgottenWrite: Round = (plan, [leader, other, node], { isService }) => {
  const { nearSide } = split(plan, node, leader, other, isService ? LONG_MS : 5000);
  crashAfterAnswer(plan, node, leader, plan.random.between(1, 2));
  cut(plan, node, nearSide, 4000, restartOf(node));
  plan.write(leader);
  plan.waitFor(node);
  plan.read(other);
};

/** A replica crashes between the phases of a write, as after its vote in a two-phase commit. */
const forgottenPhase: Round = (plan, [leader, node]) => {
  crashAfterAnswer(plan, node, leader);
  plan.write(leader);
  plan.waitFor(node);
  plan.wait(1000);
  plan.read(node);
};

/** A replica helps to replace the leader, restarts, and then hears only from the old one. */
const forgottenTerm: Round = (plan, [leader, other, node], { isService }) => {
  const failoverMs = isService ? 2400 : 5000;
  const { nearSide, farSide } = split(plan, node, leader, other, LONG_MS);
  cut(plan, node, nearSide, failoverMs + 400);
  plan.wait(100);
  plan.read(other);
  plan.wait(failoverMs - 100);
  plan.write(other);
  plan.wait(300);
  plan.fault({ kind: 'crash', node }, 100);
  cut(plan, node, farSide, 3000, restartOf(node));
  plan.waitFor(node);
  plan.read(leader);
  plan.wait(200);
  plan.write(leader);
};

/** Two replicas wake up one after the other, and campaign for the same term. The voter restarts in between. */
const forgottenVote: Round = (plan, [node, first, second]) => {
  const { nearSide, farSide } = split(plan, node, first, second, LONG_MS);
  // These reads find out that the connections to the old leader are dead. Otherwise the requests for votes would.
  plan.fault({ kind: 'crash', node }, 20);
  plan.wait(60);
  for (const peer of [first, second]) plan.read(peer);
  plan.wait(40);
  plan.fault({ kind: 'crash', node }, 2300);
  plan.fault({ kind: 'freeze', node: first }, 3100);
  plan.fault({ kind: 'freeze', node: second }, 4150);
  plan.wait(3000);
  crashAfterAnswer(plan, node, first);
  cut(plan, node, nearSide, 1200, restartOf(node));
  plan.wait(1700);
  plan.write(second);
  plan.read(first);
  // The voter always hears from one of them, so that it starts no election of its own.
  plan.wait(1500);
  cut(plan, node, farSide, 2500);
  plan.wait(500);
  plan.read(first);
};

export const RESTART_ROUNDS: readonly Round[] = [
  (plan, [leader, peer]) => usedAlone(plan, leader, peer),
  (plan, [leader, node]) => usedAlone(plan, node, leader, 1000),
  (plan, [leader, peer]) => usedAlone(plan, leader, peer, 6000),
  // Ties between two replicas are often broken by name, so each gets to be the slow one.
  forgottenAnswer('read', true),
  forgottenAnswer('read', false),
  forgottenAnswer('write', true),
  forgottenAnswer('write', false),
  forgottenWrite,
  forgottenTerm,
  // Two restarts of a task take longer than a cut may last.
  (plan, [leader, first, second], traits) =>
    (traits.isService ? forgottenPhase : forgottenVote)(plan, [leader, second, first], traits),
  forgottenPhase,
];

export function restartTrial(
  index: number,
  replicas: readonly string[],
  traits: StoreTraits,
): Trial {
  const plan = new Plan(new RandomStream(index, 'restart trial'), replicas);
  const { leader } = traits;
  // A search keeps its cast, so that its rounds have both orders of the same pair.
  const others = replicas.filter((node) => node !== leader);
  const turn = Math.floor(index / RESTART_ROUNDS.length);
  const follower = (i: number) => others[(turn + i) % others.length]!;
  plan.write(leader);
  plan.wait(500);
  RESTART_ROUNDS[index % RESTART_ROUNDS.length]!(plan, [leader, follower(0), follower(1)], traits);
  return { events: [{ kind: 'limit', atUs: 0 }, ...plan.events] };
}
