/** Benchmark results, and the statistics and workload sizes that benchmarks share. */
import type { FigureName } from './figures.ts';

/**
 * One row of the benchmark table. Where possible a result is a ratio within one run, since computers differ
 * and are never idle.
 */
export interface Row {
  readonly what: string;
  readonly value: string;
  /** The benchmark's target value, in the same unit as `value`; '' if there is no target. */
  readonly aim: string;
  /** The row of docs/reference/benchmarks.md that shows `value`. */
  readonly figure?: FigureName;
}

/** A function that runs a benchmark and returns its result rows. It may print progress to stderr. */
export type Measurement = () => readonly Row[] | Promise<readonly Row[]>;

/** CPU seconds that this process spends in `work`. */
export function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000_000;
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)]!;
}

/** Formats samples as their median and range, such as "4.21 s (4.05 to 4.6)". */
export function spread(values: readonly number[], unit = ''): string {
  const format = (value: number) => value.toLocaleString('en', { maximumSignificantDigits: 3 });
  const range = `${format(Math.min(...values))} to ${format(Math.max(...values))}`;
  return `${format(median(values))}${unit} (${values.length > 1 ? range : 'one run'})`;
}

/** `--quick` only checks that every benchmark still runs; its results are meaningless. */
export const IS_QUICK = process.argv.includes('--quick');

/** Picks a benchmark's size or number of rounds: `usual` normally, or `quick` with `--quick`. */
export const effort = (usual: number, quick = 1): number => (IS_QUICK ? quick : usual);
