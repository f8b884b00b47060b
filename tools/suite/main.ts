/** The test driver. docs/testing.md describes its four sets of tests. The last line is `N passed, N failed`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { sampleOffset } from '../../src/testing/sample.ts';
import { parseCommandLine, reportCounts } from '../usage.ts';
import { root } from '../install.ts';
import { hasCore, mutate } from '../mutation/mutate.ts';
import { changedFiles, checkoutDigest, pathInCheckout } from './changes.ts';
import { checkFiles } from './check-files.ts';
import { skippedTests } from './platforms.ts';
import { startPacks } from './prerequisites.ts';
import { quickTests } from './quick.ts';
import { slowestFiles, type Outcome } from './reports.ts';
import { runShards, type Shard } from './resume.ts';
import { gateTests, RECORD } from './runners.ts';
import { ALL, GATE } from './shards.ts';

const MAX_FAILURES = 5;

const USAGE = `Usage:  npm test -- [OPTIONS] [FILE...]

Run the quick tests, which need no browser

Options:
  --fast         Check your changes, or FILE... (same as npm run check)
  --full         Run the gate: static checks, unit tests, commands and browser journeys
  --all          Run every test that needs no root
  --mutate       Measure how many small changes to the core its tests notice, in each FILE or folder

With --full or --all:
  --list         Print the names of the shards
  --shard NAME   Run only this shard (can be repeated)
  --resume       Skip the shards that have passed
  --keep-going   Don't stop the gate after ${MAX_FAILURES} failures (--all never stops)

With --mutate:
  --resume       Keep the results of mutants whose code and tests haven't changed
  --workers N    Test N mutants at a time`;

const { values, positionals } = parseCommandLine(USAGE, {
  options: {
    fast: { type: 'boolean' },
    full: { type: 'boolean' },
    all: { type: 'boolean' },
    mutate: { type: 'boolean' },
    workers: { type: 'string' },
    list: { type: 'boolean' },
    resume: { type: 'boolean' },
    'keep-going': { type: 'boolean' },
    shard: { type: 'string', multiple: true },
  },
  allowPositionals: true,
});

function refuse(message: string): never {
  console.error(`${message}\n\n${USAGE}`);
  process.exit(2);
}

function namedFile(name: string): string {
  const path = pathInCheckout(name);
  return existsSync(join(root, path)) ? path : refuse(`no such file: ${name}`);
}

/** The shards that the command line asks for; undefined for the quick tests and for `--fast`. */
function chosenShards(): readonly Shard[] | undefined {
  const { fast, full, all, list, resume, shard: names } = values;
  if (values.workers !== undefined) refuse('--workers needs --mutate');
  if (fast && (full || all)) refuse("--fast can't be combined with --full or --all");
  if (!fast && positionals.length > 0) refuse('FILE needs --fast or --mutate');
  if (!all && !full) {
    if (list || resume || names || values['keep-going'])
      refuse('--list, --shard, --resume and --keep-going need --full or --all');
    return undefined;
  }
  const shards = all ? ALL : GATE;
  const named = (name: string) =>
    shards.find((shard) => shard.name === name) ?? refuse(`no such shard: ${name}`);
  return names ? [...new Set(names)].map(named) : shards;
}

async function run(shards: readonly Shard[] | undefined): Promise<Outcome> {
  if (sampleOffset() !== 0)
    console.log('DRYDOCK_TURN is set, so sampled unit tests play other cases.');
  if (values.fast)
    return checkFiles(positionals.length > 0 ? positionals.map(namedFile) : changedFiles());
  if (shards && shards.length > 1 && !values.resume) startPacks();
  if (shards)
    return runShards(shards, {
      record: RECORD,
      checkout: checkoutDigest(),
      resumes: values.resume === true,
      maxFailures: values.all || values['keep-going'] ? Infinity : MAX_FAILURES,
      print: console.log,
    });
  console.log('Running the quick tests ...');
  const outcome = await gateTests('quick', quickTests());
  console.log('\nFor static checks, every lab and the browser tests, run: npm test -- --full');
  return outcome;
}

function runMutants(): Outcome {
  const { mutate: _, resume = false, workers, ...others } = values;
  const [other] = Object.keys(others);
  if (other) refuse(`--mutate can't be combined with --${other}`);
  if (workers !== undefined && !/^[1-9]\d*$/.test(workers))
    refuse(`--workers takes a positive whole number: ${workers}`);
  const paths = positionals.length > 0 ? positionals.map(namedFile) : ['src'];
  for (const path of paths)
    if (!hasCore(path)) refuse(`not in the core (see tools/mutation/parts.ts): ${path}`);
  return mutate(paths, { resumes: resume, workers: workers ? Number(workers) : undefined });
}

function printList(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(['', heading, ...lines.map((line) => `  ${line}`)].join('\n'));
}

const chosen = values.mutate ? undefined : chosenShards();
if (chosen && values.list) console.log(chosen.map(({ name }) => name).join('\n'));
else {
  const outcome = values.mutate ? runMutants() : await run(chosen);
  const { passed, failed, flaky } = outcome;
  if (chosen) printList('The slowest files:', slowestFiles(outcome));
  printList(
    'Skipped on this system:',
    skippedTests().map(({ reason }) => reason),
  );
  printList('Passed only on retry, and must be fixed:', flaky);
  printList('Failed:', failed);
  process.exitCode = reportCounts(passed, failed.length);
}
