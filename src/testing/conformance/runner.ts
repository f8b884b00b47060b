/** The runner interface for every kind of conformance data. */
import type { Excuses } from './known-differences.ts';

/** Options for running one kind of conformance data. */
export interface OracleOptions {
  /** Run only the cases whose name starts with one of these prefixes. An empty list runs all cases. */
  readonly only: readonly string[];
  /** Selects which test cases to run from a recording that holds many slow ones. */
  readonly pick: <T>(cases: readonly T[]) => readonly T[];
  /** Writes the simulator's output to the output folder. */
  readonly write: ((file: string, content: unknown) => void) | undefined;
  readonly print: (line: string) => void;
}
export interface OracleCount {
  readonly passed: number;
  /** Names of the cases that failed, as `--only` takes them. */
  readonly failures: readonly string[];
}
/**
 * Runs the cases in one recording file and returns the counts, or undefined if this runner doesn't handle the
 * file's format.
 */
export type OracleRunner = (
  file: string,
  content: unknown,
  options: OracleOptions,
  excuses: Excuses,
) => OracleCount | undefined | Promise<OracleCount | undefined>;
