/** The runner interface for every kind of conformance data. */

/** Options for running one kind of conformance data. */
export interface OracleOptions {
  /** Only cases whose name starts with one of these; empty for all. */
  readonly only: readonly string[];
  /** Selects the cases to run from a file that holds many long ones. */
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
/** Runs one file; returns undefined if the file is not in this kind's format. */
export type OracleRunner = (
  file: string,
  content: unknown,
  options: OracleOptions,
) => OracleCount | undefined | Promise<OracleCount | undefined>;
