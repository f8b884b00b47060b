/**
 * The seeded trials of a search. After those that goals play, each trial ends with another kind of round, aimed at
 * another replica, and draws its other faults from a random subset of the kinds, as in swarm testing.
 * Untranslated: its strings name random streams.
 */
import type { Trial } from '../../api/index.ts';
import { RandomStream, SECOND_US } from '../../lib/base/index.ts';
import { LONG_MS, Plan } from './plan.ts';
import { RESTART_ROUNDS, restartTrial, type StoreTraits } from './restarts.ts';
import { CHECK_TRIALS, crashedWriter, laggingReplica, partialWrite } from './seeded.ts';
import { scramble, seededTrial } from './seeded.ts';

/** The number of trials, stored ones included, that **Break it** plays. */
export const SEARCH_TRIALS = 60;
const LATER_TRIALS = SEARCH_TRIALS - CHECK_TRIALS;

type Round = (plan: Plan, node: string) => void;

/** The peers that form a bare majority with the node, and the others. */
function sidesOf(plan: Plan, node: string): [string[], string[]] {
  const others = plan.others(node);
  return [others.splice(0, plan.replicas.length >> 1), others];
}

function isolate(plan: Plan, nodes: readonly string[], forMs: number): void {
  for (const node of nodes) plan.fault({ kind: 'isolate', node }, forMs);
}

/** A node is away for long enough that slow timeouts expire. Then it and its successor both get requests. */
const slowFailover =
  (kind: 'isolate' | 'freeze', writesFirst: boolean): Round =>
  (plan, node) => {
    const other = plan.any(node);
    const [first, second] = writesFirst ? [node, other] : [other, node];
    plan.fault({ kind, node }, LONG_MS);
    if (writesFirst) plan.write(node);
    plan.wait(100);
    // Some stores notice the silence only when they have work to do.
    plan.read(other);
    plan.wait(LONG_MS - 1700);
    plan.write(first);
    plan.wait(700);
    plan.read(second);
    plan.wait(300);
    plan.write(second);
    plan.wait(400);
    plan.read(first);
  };

/** A bare majority has a write, and one of them restarts. It is read at once, without the rest, who then crash. */
function restartInMajority(plan: Plan, node: string): void {
  const [holders, others] = sidesOf(plan, node);
  isolate(plan, others, 2500);
  plan.write(node);
  plan.wait(1200, 2200);
  plan.fault({ kind: 'crash', node }, 300);
  plan.waitFor(node);
  for (const peer of holders) plan.fault({ kind: 'cut', node, peer }, 2500);
  plan.read(node);
  plan.wait(1200, 2000);
  for (const peer of holders) plan.fault({ kind: 'crash', node: peer }, 300);
}

/** The same, but the rest of the majority is cut off until the node is back, so it can't pass the write on. */
function restartAlone(plan: Plan, node: string): void {
  const [holders, others] = sidesOf(plan, node);
  isolate(plan, others, 300);
  plan.write(node);
  plan.wait(250);
  plan.fault({ kind: 'crash', node }, 100);
  isolate(plan, holders, LONG_MS - 250);
  plan.waitFor(node);
  plan.read(node);
}

/** Every replica restarts in turn, the first right after it took a write. */
function rollingRestart(plan: Plan, first: string): void {
  plan.write(first);
  plan.wait(20, 100);
  for (const node of [first, ...plan.others(first)]) {
    plan.fault({ kind: 'crash', node }, 300);
    plan.waitFor(node);
  }
}

/** A write takes effect, but its node doesn't hear of it. It may try again after a later write. */
function lostAnswer(plan: Plan, node: string): void {
  const { random } = plan;
  const forMs = 100 * random.between(9, 28);
  const other = plan.any(node);
  plan.fault({ kind: 'isolate', node }, forMs, random.pick([1, 1, plan.aim()]));
  plan.write(node);
  plan.wait(200);
  plan.read(other);
  plan.wait(200, 400);
  plan.write(other);
  plan.wait(forMs + 1000);
  plan.read(other);
}

/** Returns whether the clock is ahead. */
function skew(plan: Plan, node: string, forMs: number): boolean {
  const byUs = plan.random.pick([-10, -2, 2, 10]) * SECOND_US;
  plan.fault({ kind: 'skew', node, byUs }, forMs);
  return byUs > 0;
}

/** The later of two writes goes to the node whose clock shows the earlier time. */
function skewedWrites(plan: Plan, node: string): void {
  const nodes = [node, plan.any(node)];
  for (const each of skew(plan, node, 2000) ? nodes : nodes.toReversed()) {
    plan.write(each);
    plan.wait(300, 800);
  }
  plan.read(plan.any());
}

/** Writes overlap on different nodes, and each replica may hear of them in another order. */
function race(plan: Plan, node: string): void {
  if (plan.random.chance(1, 2)) plan.fault(plan.anyFault(node), 1000);
  for (const each of [node, ...plan.others(node).slice(0, plan.random.between(1, 2))])
    plan.write(each);
  plan.wait(0, 100);
  for (const each of plan.others(plan.any()).slice(0, 2)) {
    plan.read(each);
    plan.wait(0, 300);
  }
}

/** A majority is away while a node takes a write. Then they go on without it. */
function majorityAway(plan: Plan, node: string): void {
  const away = plan.others(node).slice(0, (plan.replicas.length >> 1) + 1);
  for (const each of away)
    plan.fault({ kind: plan.random.pick(['freeze', 'isolate'] as const), node: each }, 3500);
  plan.write(node);
  plan.wait(2000, 3000);
  plan.read(node);
  plan.wait(400);
  isolate(plan, [node], 3000);
  plan.wait(1500);
  plan.read(plan.any(node));
  plan.wait(600);
  if (plan.random.chance(1, 2)) plan.write(plan.any(node));
}

/** Faults overlap at random, each with a few requests. */
function storm(plan: Plan, first: string): void {
  const { random } = plan;
  for (const node of [first, plan.any(first), plan.any()]) {
    plan.fault(plan.anyFault(node), 100 * random.between(5, 30), random.pick([0, plan.aim()]));
    plan.write(random.pick([node, plan.any()]));
    plan.wait(0, 800);
    plan.read(plan.any());
    plan.wait(0, 600);
  }
}

/** A short round may come after another. The pause lets Swarm's nodes reconnect. */
const afterAnother =
  (round: Round): Round =>
  (plan, node) => {
    if (plan.random.chance(1, 2)) {
      plan.random.pick([partialWrite, partialWrite, scramble])(plan, plan.any());
      plan.wait(3000);
    }
    round(plan, node);
  };

/** Their number is a prime, so that each round meets each replica. */
const ROUNDS: readonly Round[] = [
  (plan, node) => (node === plan.replicas[0] ? rollingRestart : restartAlone)(plan, node),
  lostAnswer,
  afterAnother(skewedWrites),
  slowFailover('isolate', true),
  restartInMajority,
  afterAnother(race),
  slowFailover('freeze', false),
  majorityAway,
  afterAnother((plan, node) =>
    plan.random.pick([crashedWriter, laggingReplica, partialWrite])(plan, node),
  ),
  slowFailover('isolate', false),
  storm,
];

const SYNC_ROUNDS: readonly Round[] = [
  rollingRestart,
  ...[1, 2, 3].flatMap(() => [restartInMajority, restartAlone]),
];

function variedTrial(index: number, replicas: readonly string[], losesWrites: boolean): Trial {
  const random = new RandomStream(index, losesWrites ? 'sync trial' : 'varied trial');
  const plan = new Plan(random, replicas);
  plan.losesWrites = losesWrites;
  plan.kinds = random.shuffle(plan.kinds).slice(0, random.between(1, 3));
  const node = replicas[index % replicas.length]!;
  plan.write(plan.any());
  plan.wait(500);
  if (!losesWrites && random.chance(1, 4)) skew(plan, random.pick([node, plan.any()]), LONG_MS);
  const rounds = losesWrites ? SYNC_ROUNDS : ROUNDS;
  rounds[index % rounds.length]!(plan, node);
  return { events: [{ kind: 'limit', atUs: 0 }, ...plan.events] };
}

/** With `testsSync`, the last trials lose unsynced writes, so that any other flaw is found first. */
export function trialsOfSearch(
  seed: number,
  count: number,
  replicas: readonly string[],
  testsSync: boolean,
  traits: StoreTraits = { leader: replicas[0]!, isService: false },
): Trial[] {
  const series = (length: number, make: (index: number) => Trial) =>
    Array.from({ length }, (_, i) => make(seed * length + i));
  const plain = Math.min(count, CHECK_TRIALS);
  // A usual search plays each of these rounds once.
  const shareOf = (rounds: number) => Math.round(((count - plain) * rounds) / LATER_TRIALS);
  const restarts = shareOf(RESTART_ROUNDS.length);
  const sync = testsSync ? shareOf(SYNC_ROUNDS.length) : 0;
  return [
    ...series(plain, (index) => seededTrial(index, replicas)),
    ...series(count - plain - restarts - sync, (index) => variedTrial(index, replicas, false)),
    ...series(restarts, (index) => restartTrial(index, replicas, traits)),
    ...series(sync, (index) => variedTrial(index, replicas, true)),
  ];
}
