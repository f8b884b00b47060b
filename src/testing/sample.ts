/**
 * The gate's part of long lists of test cases. The test driver sets `DRYDOCK_CASES` to `gate` for it. `--all`,
 * and a test file that is run by itself, have every case.
 */
type Environment = Readonly<Record<string, string | undefined>>;

/** Whether this run leaves out what only `--all` plays. */
export const IS_GATE = process.env['DRYDOCK_CASES'] === 'gate';

/** How far `DRYDOCK_TURN` and `DRYDOCK_SHARE` move the gate's cases along each list. */
export function sampleOffset(env: Environment = process.env): number {
  const { DRYDOCK_TURN: turn = '0', DRYDOCK_SHARE: share = '1' } = env;
  const offset = Number(turn) + (share === 'all' ? 0 : Number(share) - 1);
  if (!Number.isInteger(offset))
    throw new Error(
      'DRYDOCK_TURN takes a whole number, and DRYDOCK_SHARE a whole number or "all".',
    );
  return offset;
}

/** The cases to run now. The gate has at most one in `oneIn`, starting with the first. */
export function sample<T>(cases: readonly T[], oneIn: number, env: Environment = process.env): T[] {
  if (env['DRYDOCK_CASES'] !== 'gate') return [...cases];
  const offset = sampleOffset(env);
  const step = Math.min(cases.length, oneIn);
  return cases.filter((_, i) => (i - offset) % step === 0);
}
