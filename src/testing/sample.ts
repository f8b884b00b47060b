/**
 * Sampling of long tests. A test file that is run by itself plays all its cases. The test driver (main.ts) sets
 * `DRYDOCK_TURN`, and then each group plays one shard. Shards divide the whole group, so N consecutive turns cover a
 * group that is sampled one in N.
 */
import { appendFileSync, readFileSync } from 'node:fs';

export interface Sampling<T> {
  /** One case in so many is played by `npm test`. */
  readonly oneIn: number;
  /** The same for `npm test -- --full`. Only browser tests and statistical runs may leave out cases there. */
  readonly oneInFull?: number;
  /** The file or folder that holds a case, from the project's root. The case is always played if that has changed. */
  readonly pathOf?: (each: T) => string;
}

/** One line of the driver's closing report. */
export interface SampleRecord {
  readonly group: string;
  readonly played: number;
  readonly of: number;
}

type Environment = Readonly<Record<string, string | undefined>>;

export const isFull = (env: Environment = process.env): boolean =>
  env['DRYDOCK_FULL'] === '1' || env['DRYDOCK_SHARE'] === 'all';

/** The cases to play. `DRYDOCK_SHARE=all` plays all; a number there moves on to another shard. */
export function shard<T>(
  cases: readonly T[],
  { oneIn, oneInFull = 1, pathOf }: Sampling<T>,
  env: Environment,
  changed: readonly string[],
): T[] {
  const { DRYDOCK_SHARE: share, DRYDOCK_TURN: turn } = env;
  if (share === 'all' || (share === undefined && turn === undefined)) return [...cases];
  const shards = Math.min(cases.length, isFull(env) ? oneInFull : oneIn);
  const own = (Number(turn ?? 0) + Number(share ?? 1) - 1 + shards) % shards;
  if (cases.length > 0 && !Number.isInteger(own))
    throw new Error(
      'DRYDOCK_TURN takes a whole number, and DRYDOCK_SHARE a whole number or "all".',
    );
  const hasChanged = (path: string | undefined) =>
    changed.some((file) => file === path || file.startsWith(`${path}/`));
  return cases.filter((each, i) => i % shards === own || hasChanged(pathOf?.(each)));
}

/** As `shard`, with the driver's settings; tells the driver what was left out. */
export function sample<T>(group: string, cases: readonly T[], sampling: Sampling<T>): T[] {
  const folder = process.env['DRYDOCK_SUITE'];
  if (folder === undefined) return shard(cases, sampling, process.env, []);
  const changed = readFileSync(`${folder}/changed`, 'utf8').split('\n');
  const played = shard(cases, sampling, process.env, changed);
  const record: SampleRecord = { group, played: played.length, of: cases.length };
  appendFileSync(`${folder}/samples`, `${JSON.stringify(record)}\n`);
  return played;
}
