/** The choice of the gate's unit tests, from a recording of what each of them executes (record-tests.ts). */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { slowTests } from '../suite/quick';
import { cover, type Work } from './cover';
import type { LeftOut } from './selection';

/** Tests whose functions don't show their worth. Each pattern matches `FILE: TEST`. */
const ALWAYS = [
  // One play of everything that is built in.
  /\/built-in\/(play|practice|experiments|lab)\.test\.ts:/,
  /\/incident-plays\.test\.ts: .* variation \d+$/,
  /\/article\/article\.test\.ts:/,
  /\/challenge\/count\.test\.ts:/,
  /\/inline\/demos\.test\.ts: a built-in demo/,
  // Stored formats, and generated files.
  /^src\/testing\/compatibility\//,
  /: .*(golden|a saved run with a formed swarm)/,
  /^src\/scripts\//,
  // Forms and dialogs, the fuzzing of parsers, and what keeps students from cheating.
  /\.dom\.test\.tsx:/,
  /^src\/(?!sim\/|model\/story\/|testing\/).*\bfuzz\.test\.ts:/,
  /\/class\/server\.test\.ts:/,
  /\/class\/grade\.test\.ts: .*trusts nothing/,
  // Faults that no other test of the same functions finds.
  /: .*a cache mount keeps its files/,
  // Tests that build on each other.
  /\/(serve\/wait|story\/beats)\.test\.ts:|\/user-code\.test\.ts: node >/,
];
/** A test this cheap stays: executing a function isn't the same as checking it. */
const CHEAP_MS = 50;
/** The share of functions that the gate may leave to `--all`. The last few cost the most. */
const MAY_MISS = 0.04;

interface Recorded {
  readonly file: string;
  /** Undefined for the work that a file's tests share. */
  readonly test?: string;
  ms: number;
  readonly functions: Set<number>;
}

/** Tests with the same name count as one, because the name is all that selects them. */
function readRecording(folder: string): Recorded[] {
  const found = new Map<string, Recorded>();
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.jsonl')))
    for (const line of readFileSync(join(folder, name), 'utf8').trimEnd().split('\n')) {
      const entry = JSON.parse(line) as Omit<Recorded, 'functions'> & { functions: number[] };
      const key = `${entry.file}: ${entry.test}`;
      const total = found.get(key) ?? { ...entry, ms: 0, functions: new Set<number>() };
      total.ms += entry.ms;
      for (const id of entry.functions) total.functions.add(id);
      found.set(key, total);
    }
  return [...found.keys()].sort().map((key) => found.get(key)!);
}

function functionCount(works: readonly Work[]): number {
  const all = new Set<number>();
  for (const { functions } of works) for (const id of functions) all.add(id);
  return all.size;
}

export function choose(recording: string): { leftOut: LeftOut; summary: string } {
  const all = readRecording(recording);
  const tests = all.filter(({ test }) => test !== undefined);
  const always = ALWAYS.flatMap((pattern) => {
    const matched = tests.filter(({ file, test }) => pattern.test(`${file}: ${test}`));
    if (matched.length === 0) throw new Error(`No test matches ${pattern}. Update choose.ts.`);
    return matched;
  });
  const slowFiles = new Set(slowTests());
  const candidates = new Set(tests.filter(({ file, ms }) => slowFiles.has(file) && ms > CHEAP_MS));
  for (const test of always) candidates.delete(test);
  const keptOf = () => {
    const files = new Set(tests.filter((each) => !candidates.has(each)).map(({ file }) => file));
    return all.filter((each) => files.has(each.file) && !candidates.has(each));
  };
  const total = functionCount(all);
  for (const test of cover(keptOf(), [...candidates], total * MAY_MISS)) candidates.delete(test);

  const kept = keptOf();
  const leftOut: Record<string, string[] | 'all'> = {};
  for (const { file } of candidates)
    leftOut[file] ??= kept.some((each) => each.file === file)
      ? [...candidates].filter((each) => each.file === file).map(({ test }) => test!)
      : 'all';
  const summary =
    `The gate has ${tests.length - candidates.size} of ${tests.length} unit tests, ` +
    `which execute ${functionCount(kept)} of their ${total} functions.`;
  return { leftOut, summary };
}
