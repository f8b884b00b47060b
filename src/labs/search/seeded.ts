/**
 * Seeded trials. A trial is a few rounds, each a write with a fault aimed at it, and then requests that could
 * reveal the damage. Writes are rare, because a later write hides what happened to an earlier one.
 * Goals and grades play the first ten, so they must never change.
 */
import type { Trial } from '../../api/index.ts';
import { RandomStream } from '../../lib/base/index.ts';
import { Plan } from './plan.ts';

/** Both sides of a cut take writes. */
function splitBrain(plan: Plan, node: string): void {
  plan.fault({ kind: 'isolate', node }, 7000);
  const sides = [node, plan.any(node)];
  const [first = node, second = node] = plan.random.chance(3, 4) ? sides : sides.toReversed();
  plan.write(first);
  plan.wait(100, 500);
  if (plan.random.chance(2, 3)) plan.write(first);
  plan.wait(3500, 4000);
  plan.write(second);
  plan.wait(2000, 2500);
  plan.read(first);
  plan.wait(1000);
}

/** A node crashes while it handles a write, or right afterward. */
export function crashedWriter(plan: Plan, node: string): void {
  if (plan.random.chance(1, 3)) plan.fault({ kind: 'isolate', node }, 1500);
  plan.fault({ kind: 'crash', node }, 1000, plan.aim());
  plan.write(node);
  plan.wait(1000, 1500);
  plan.read(plan.any(node));
  plan.wait(1500);
}

/** A node misses a write, and is read during the fault and right after it. */
export function laggingReplica(plan: Plan, node: string): void {
  const fault = plan.random.chance(1, 2) ? plan.anyFault(node) : { kind: 'isolate' as const, node };
  plan.fault(fault, 3000);
  plan.write(plan.any(node));
  plan.wait(1500, 2500);
  plan.read(node);
  plan.wait(1500);
  plan.read(node);
}

/** A write reaches only some nodes. One read can see it, and the next can't. */
export function partialWrite(plan: Plan, node: string): void {
  plan.fault({ kind: 'isolate', node }, 1500, plan.aim());
  plan.write(node);
  plan.wait(1600, 1800);
  plan.read(node);
  plan.wait(200, 400);
  plan.fault({ kind: 'isolate', node }, 1000);
  plan.read(plan.any(node));
  plan.wait(1000);
}

/** Requests overlap at random, around any fault. */
export function scramble(plan: Plan, node: string): void {
  const { random } = plan;
  plan.fault(plan.anyFault(node), 100 * random.between(5, 25), random.pick([0, plan.aim()]));
  plan.write(node);
  for (let count = random.between(3, 5); count > 0; count--) {
    plan.wait(0, random.pick([0, 100, 800]));
    if (random.chance(1, 3)) plan.write(plan.any());
    else plan.read(plan.any());
  }
  plan.wait(500, 1500);
}

/** The number of seeded trials for a check that has no stored ones. */
export const CHECK_TRIALS = 10;

const ROUNDS = [splitBrain, crashedWriter, laggingReplica, partialWrite, scramble];

/** Consecutive seeds end with each kind of round in turn, since the final reads see only the last. */
export function seededTrial(seed: number, replicas: readonly string[]): Trial {
  const plan = new Plan(new RandomStream(seed, 'trial'), replicas);
  plan.write(plan.any());
  plan.wait(500);
  plan.read(plan.any());
  plan.wait(100);
  if (plan.random.chance(1, 2)) plan.random.pick([partialWrite, scramble])(plan, plan.any());
  ROUNDS[seed % ROUNDS.length]?.(plan, plan.any());
  return { events: plan.events };
}
