/** Running shards in order, with a record of how each went, so that an interrupted run can go on. */
import { existsSync, readFileSync } from 'node:fs';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { sum, type Outcome } from './reports.ts';

export interface Shard {
  readonly name: string;
  /** Stops once so many tests have failed. */
  readonly run: (maxFailures: number) => Promise<Outcome>;
}

interface Options {
  /** The file that holds the record. */
  readonly record: string;
  /** A digest of the files under test. */
  readonly checkout: string;
  /** Whether to skip the shards that have passed. */
  readonly resumes: boolean;
  readonly maxFailures: number;
  readonly print: (line: string) => void;
}

interface ShardRun extends Pick<Options, 'checkout'> {
  readonly outcome: Outcome;
}

const readRecord = (file: string): Record<string, ShardRun> =>
  existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Record<string, ShardRun>) : {};

export async function runShards(
  shards: readonly Shard[],
  { record, checkout, resumes, maxFailures, print }: Options,
): Promise<Outcome> {
  const runs = readRecord(record);
  const save = () => replaceFileSync(record, JSON.stringify(runs));
  for (const { name } of shards)
    if (!resumes || runs[name]?.outcome.failed.length) delete runs[name];
  save();
  let total = sum([]);
  for (const [i, { name, run }] of shards.entries()) {
    print(`== ${name} (${i + 1} of ${shards.length})${runs[name] ? ': passed earlier' : ''}`);
    const outcome = runs[name]?.outcome ?? (await run(maxFailures - total.failed.length));
    total = sum([total, outcome]);
    runs[name] ??= { outcome, checkout };
    save();
    if (total.failed.length >= maxFailures) {
      print(`\nStopped after ${total.failed.length} failures. To see them all, add --keep-going.`);
      break;
    }
  }
  const stale = shards.filter(({ name }) => runs[name] && runs[name].checkout !== checkout);
  if (stale.length > 0)
    print(`\nFiles have changed since these passed: ${stale.map(({ name }) => name).join(', ')}`);
  return total;
}
