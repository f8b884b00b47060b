/** A gossip conformance case, and the statistical tests for whether two samples agree. */

export interface GossipCase {
  readonly name: string;
  /** Returns the differences; empty if there are none. */
  readonly run: () => readonly string[];
}

/** The tolerance that the recordings specify: means must agree within 5 % or three standard errors. */
const SHARE = 0.05;
const ERRORS = 3;

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function variance(values: readonly number[]): number {
  const middle = mean(values);
  return mean(values.map((value) => (value - middle) ** 2));
}

export function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.max(0, Math.floor(share * sorted.length)))]!;
}

/**
 * Checks that a mean recorded from the real system over `trials` trials statistically agrees with the
 * simulator's sample.
 */
export function checkMean(
  what: string,
  recorded: number,
  trials: number,
  ours: readonly number[],
): readonly string[] {
  const value = mean(ours);
  const error = Math.sqrt(variance(ours) * (1 / trials + 1 / ours.length));
  // Always allow a difference of `1 / trials`, the effect on the mean if a single trial is off by 1.
  // Otherwise a sample with no variance would have to match almost exactly.
  const room = Math.max(SHARE * recorded, ERRORS * error, 1 / trials);
  if (Math.abs(value - recorded) <= room) return [];
  return [`${what}: ${value.toFixed(4)}, recorded ${recorded} (within ${room.toFixed(4)})`];
}

/**
 * Checks that a percentile recorded from the real system lies within the confidence interval of the same
 * percentile in the simulator's sample. The interval is widened by `slack` on each side.
 */
export function checkPercentile(
  what: string,
  share: number,
  recorded: number,
  trials: number,
  ours: readonly number[],
  slack: number,
): readonly string[] {
  const at = (rank: number) => percentile(ours, rank);
  const error = ERRORS * Math.sqrt(share * (1 - share) * (1 / trials + 1 / ours.length));
  const low = at(share - error) - slack;
  const high = at(share + error) + slack;
  if (recorded >= low && recorded <= high) return [];
  return [`${what}: ${at(share)}, recorded ${recorded} (within ${low} to ${high})`];
}

export function checkExact(what: string, recorded: unknown, ours: unknown): readonly string[] {
  if (JSON.stringify(recorded) === JSON.stringify(ours)) return [];
  return [`${what}: ${JSON.stringify(ours)}, recorded ${JSON.stringify(recorded)}`];
}

/** Checks that the simulator's value matches the recorded one to as many decimal places as were recorded. */
export function checkDigits(what: string, recorded: number, ours: number): readonly string[] {
  const digits = /\.(\d+)$/.exec(String(recorded))?.[1]?.length ?? 0;
  if (Math.abs(recorded - ours) <= 0.5000001 * 10 ** -digits) return [];
  return [`${what}: ${ours}, recorded ${recorded}`];
}
