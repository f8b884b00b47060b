/**
 * The pass criteria for each kind of measurement. For a duration set by timers, the median over at least 20 seeds
 * must lie between the real minimum and maximum, with a 20 % margin on each side. If the real system was measured
 * fewer than five times, the wider range implied by Docker's timer settings applies. For a load test, the
 * recording host was the bottleneck, so the simulator may be faster. A "fact" is a count, not a time.
 */
export interface Measurement {
  readonly name: string;
  readonly what: string;
  readonly n: number;
  readonly min: number;
  readonly median: number;
  readonly max: number;
  readonly unit: string;
  readonly kind: 'timer' | 'load' | 'fact';
}

export const TIMER_SEEDS = 20;
const FEW = 5;
const MARGIN = 0.2;
/**
 * The tolerance on each side of the expected range, for measurements that were repeated only a few times and
 * that no known Docker constant determines.
 */
const WIDE_MARGIN = 0.4;
/** The error that polling adds to a measurement, allowed on either side of the range. */
const POLL_SECONDS = 0.05;

/** Ranges in seconds that follow from Docker's heartbeat, election and grace periods, by measurement name. */
const BANDS: readonly (readonly [RegExp, number, number])[] = [
  // A node is marked Down three heartbeat periods (4.5 to 5.5 s each) after its last heartbeat, which is up
  // to one period old when the fault occurs.
  [/^(3|10)\..*\.down$|follower_kill\.down$/, 8, 16.6],
  // An election timeout is ten to nineteen one-second ticks, the first already in progress; a split vote
  // takes a second round.
  [/raft_(new_leader|first_candidate)$|new_leader_first$|old_leader_unreachable$/, 9, 21],
  // After the leader fails, it is marked Down once a new leader is elected and six more heartbeat periods (twice
  // the usual three) have passed.
  [/old_leader_down$/, 36, 54],
  [/raft_old_leader_steps_down$/, 9, 21],
  [/last_normal_answer_started$/, 9, 20],
  [/no_leader_(error|from)$/, 20, 30],
  [/recovery_node_ls$|recovered_after$/, 5, 35],
  // This range is based on the fastest and slowest observed times for each stage of starting a task.
  [/^(2|9)\..*\.all_running$/, 0.44, 2.9],
  // A failing update pauses before `--update-delay` applies, so the delay doesn't widen this range.
  [/fail\.pause\.delay3/, 2, 10],
  [/recovery_all_running$/, 5, 60],
];

export interface Verdict {
  readonly ok: boolean;
  readonly low: number;
  readonly high: number;
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

export function checker(measured: Measurement, simulated: readonly number[]): Verdict {
  const { kind, min, max, n, name } = measured;
  const value = median(simulated);
  let low = min;
  let high = max;
  if (kind === 'load') [low, high] = [0, max + POLL_SECONDS];
  else if (kind === 'timer') {
    const margin = n < FEW ? WIDE_MARGIN : MARGIN;
    low = min * (1 - margin) - POLL_SECONDS;
    high = max * (1 + margin) + POLL_SECONDS;
    const band = n < FEW ? BANDS.find(([pattern]) => pattern.test(name)) : undefined;
    if (band) [low, high] = [Math.min(low, band[1]), Math.max(high, band[2])];
  }
  return { ok: value >= low && value <= high, low, high };
}
