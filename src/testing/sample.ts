/**
 * The gate's part of long lists of test cases. The test driver sets `DRYDOCK_CASES` to `gate` for it. `--all`,
 * and a test file that is run by itself, have every case.
 */
type Environment = Readonly<Record<string, string | undefined>>;

/** Whether stress tests and fuzzers run their short form. */
export const IS_GATE = process.env['DRYDOCK_CASES'] === 'gate';

/** How far `DRYDOCK_TURN` moves the gate's cases along each list. */
export function sampleOffset(env: Environment = process.env): number {
  const offset = Number(env['DRYDOCK_TURN'] ?? 0);
  if (!Number.isInteger(offset)) throw new Error('DRYDOCK_TURN takes a whole number.');
  return offset;
}

/** The cases to run now. The gate has at most one in `oneIn`, starting with the first. */
export function sample<T>(cases: readonly T[], oneIn: number, env: Environment = process.env): T[] {
  if (env['DRYDOCK_CASES'] !== 'gate') return [...cases];
  const offset = sampleOffset(env);
  const step = Math.min(cases.length, oneIn);
  return cases.filter((_, i) => (i - offset) % step === 0);
}
