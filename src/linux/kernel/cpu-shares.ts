/**
 * The division of a node's CPUs: between sibling cgroups by weight, and then equally between a cgroup's processes.
 * A process uses at most one CPU, and only those of its cpuset. Time that one can't use goes to the others.
 *
 * Linux approaches this division by moving processes between per-CPU run queues. Here it is exact.
 */
import { DEFAULT_SHARES, DEFAULT_WEIGHT, countCpus, type Cgroup } from './cgroup.ts';
import { overbookedCpus } from './cpu-placement.ts';

/** The runnable processes of one cgroup. */
interface Claim {
  readonly group: Cgroup;
  readonly processes: number;
  readonly mask: bigint;
  cpus: number;
  /** How fast `cpus` grows in the current round. */
  speed: number;
}

/** A number of CPUs that some claims can't exceed together. */
interface Bound {
  readonly claims: readonly Claim[];
  readonly cpus: number;
}

const EPSILON = 1e-9;

const boundOf = (claims: readonly Claim[], set: bigint): Bound => ({
  claims: claims.filter(({ mask }) => (mask | set) === set),
  cpus: countCpus(set),
});

/** Whether two cpusets overlap without one containing the other. Only then can a union of cpusets be a bound. */
const anyCross = (masks: readonly bigint[]): boolean =>
  masks.some((a) => masks.some((b) => (a & b) !== 0n && (a & b) !== a && (a & b) !== b));

function setSpeeds(claims: ReadonlySet<Claim>, version: number): void {
  const weightOf = (group: Cgroup) =>
    version === 2 ? group.cpuWeight / DEFAULT_WEIGHT : group.cpuShares / DEFAULT_SHARES;
  /** The total weight that competes inside each cgroup. A process weighs 1. */
  const totals = new Map<Cgroup, number>();
  const enter = (group: Cgroup, weight: number) => {
    if (group.parent && !totals.has(group)) enter(group.parent, weightOf(group));
    totals.set(group, (totals.get(group) ?? 0) + weight);
  };
  for (const { group, processes } of claims) enter(group, processes);
  for (const claim of claims) {
    claim.speed = claim.processes / totals.get(claim.group)!;
    for (let at = claim.group; at.parent; at = at.parent)
      claim.speed *= weightOf(at) / totals.get(at.parent)!;
  }
}

/** The number of steps at the current speeds until a bound is reached. */
function stepsTo({ claims, cpus }: Bound): number {
  const speed = claims.reduce((sum, claim) => sum + claim.speed, 0);
  return speed > 0 ? claims.reduce((left, claim) => left - claim.cpus, cpus) / speed : Infinity;
}

/**
 * Adds the union of cpusets that the claims fill first, if they fill one in fewer than `most` steps. There are
 * exponentially many unions, so Newton's method finds it: each union that it tries has fewer CPUs than the last.
 */
function addTightestUnion(bounds: Bound[], claims: readonly Claim[], most: number): void {
  let tightest: Bound | undefined;
  for (let steps = most; ; steps = stepsTo(tightest)) {
    const demands = claims.map(({ mask, cpus, speed }) => ({ mask, cpus: cpus + steps * speed }));
    const bound = boundOf(claims, overbookedCpus(demands));
    if (stepsTo(bound) >= steps) break;
    tightest = bound;
  }
  if (tightest) bounds.push(tightest);
}

/**
 * Returns the fraction of a CPU that each process of a cgroup gets, given each cgroup's runnable processes.
 * All claims grow by weight until they reach a bound (weighted max-min fairness).
 */
export function divideCpus(
  runnable: Iterable<readonly [Cgroup, number]>,
  cpus: number,
  cgroupVersion: number,
): Map<Cgroup, number> {
  const claims = Array.from(runnable, ([group, processes]): Claim => {
    const mask = group.cpuMask ?? (1n << BigInt(cpus)) - 1n;
    return { group, processes, mask, cpus: 0, speed: 0 };
  });
  const masks = [...new Set(claims.map(({ mask }) => mask))];
  const bounds = [
    ...claims.map((claim): Bound => ({ claims: [claim], cpus: claim.processes })),
    ...masks.map((mask) => boundOf(claims, mask)),
  ];
  const hasUnions = anyCross(masks);
  const growing = new Set(claims);
  while (growing.size > 0) {
    setSpeeds(growing, cgroupVersion);
    if (hasUnions) addTightestUnion(bounds, claims, Math.min(...bounds.map(stepsTo)));
    const steps = bounds.map(stepsTo);
    const least = Math.min(...steps);
    for (const claim of growing) claim.cpus += least * claim.speed;
    const reached = bounds.filter((_, index) => steps[index]! <= least + EPSILON);
    for (const claim of reached.flatMap((bound) => bound.claims)) {
      claim.speed = 0;
      growing.delete(claim);
    }
  }
  return new Map(
    claims.map((each) => [each.group, Math.min(1, each.cpus / each.processes + EPSILON)]),
  );
}
