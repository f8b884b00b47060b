/** Running shards in order, with a record of those that passed, so that an interrupted run can go on. */
import { existsSync, readFileSync } from 'node:fs';
import { writeAtomically } from '../generate/write';
import { sum, type Outcome } from './reports';

export interface Shard {
  readonly name: string;
  readonly run: () => Promise<Outcome>;
}

interface Options {
  /** The file that holds the record. */
  readonly record: string;
  /** A digest of the files under test. */
  readonly checkout: string;
  /** Whether to skip the shards that the record has. */
  readonly resumes: boolean;
  readonly print: (line: string) => void;
}

type Passed = Record<string, { readonly outcome: Outcome; readonly checkout: string }>;

/** Runs every shard, also after one has failed, so that one run names every fault. */
export async function runShards(
  shards: readonly Shard[],
  { record, checkout, resumes, print }: Options,
): Promise<Outcome> {
  const passed = existsSync(record) ? (JSON.parse(readFileSync(record, 'utf8')) as Passed) : {};
  const save = () => writeAtomically(record, JSON.stringify(passed));
  if (!resumes) for (const { name } of shards) delete passed[name];
  save();
  const outcomes: Outcome[] = [];
  for (const [i, { name, run }] of shards.entries()) {
    const earlier = passed[name];
    print(`== ${name} (${i + 1} of ${shards.length})${earlier ? ': passed earlier' : ''}`);
    const outcome = earlier?.outcome ?? (await run());
    outcomes.push(outcome);
    if (outcome.failed.length === 0) passed[name] ??= { outcome, checkout };
    save();
  }
  const stale = shards.filter(({ name }) => passed[name] && passed[name].checkout !== checkout);
  if (stale.length > 0)
    print(`\nFiles have changed since these passed: ${stale.map(({ name }) => name).join(', ')}`);
  return sum(outcomes);
}
