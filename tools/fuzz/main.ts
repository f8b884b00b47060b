/**
 * `npm run test:fuzz -- [KIND] [--seeds A..B] [--lines N] [--verbose]`. Kinds:
 * - `lines`: random command lines, keystrokes and API requests sent to three-node swarms; 100,000 in total by
 *   default
 * - `cluster`: whole swarms under random faults and commands, watched by checkers (fuzz/cluster)
 * - `images`: Dockerfiles, contexts, archives and file operations, --lines of them per seed
 * - `contain`: input for every parser, none of which may affect anything beyond its program (fuzz/contain);
 *   `--texts JSON|FILE` replays the input from a report, `--planted` tries deliberately injected faults
 * - `properties`: the property-based unit tests, with different seeds than usual
 *
 * With no kind, runs them all. Prints the failing seed and the command that replays it. The `lines` fuzzer runs
 * in a child process, so that the parent can detect a hang.
 */
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { runClusterSeeds } from './cluster/main.ts';
import { runContainSeeds, runContainTexts } from './contain/main.ts';
import { tryPlants } from './contain/planted.ts';
import { runImageSeeds } from './images/main.ts';
import { runPropertySeeds } from './properties.ts';
import { FuzzFailure, FuzzSession, formSwarm, type Given } from './session.ts';
import { FUZZERS } from './fuzzers.ts';
import { parseCommandLine } from '../usage.ts';

const DEFAULT_SEEDS = '1..500';
/**
 * Defaults when --lines is not given: the maximum number of inputs per seed, and the total across all seeds.
 */
const LINES_MAX = 200;
const LINES_IN_ALL = 100_000;
/** Wall time after which one input counts as a hang. */
const HANG_MS = 120_000;
/** Number of distinct swarms to create. Each seed reuses one of them. */
const SWARMS = 4;

/**
 * Maximum number of seeds for `properties` when no kind is named on the command line; each seed takes ten
 * seconds.
 */
const PROPERTY_SEEDS = 20;
const USAGE = `Usage:  npm run test:fuzz -- [OPTIONS] [KIND...]

Run the fuzzers (all kinds by default)

Kinds:
  lines        Random command lines, keystrokes and API requests
  cluster      Swarms under random faults and commands
  images       Dockerfiles, build contexts, archives and file operations
  contain      Malformed input, which must not crash more than its own program
  properties   Property-based unit tests with other seeds

Options:
  --seeds A..B        Range of seeds (default ${DEFAULT_SEEDS})
  --lines N           Number of inputs per seed
  --verbose           Print each step of a cluster run
  --texts JSON|FILE   Replay the inputs from a "contain" failure report
  --planted           Check that deliberately planted bugs are contained`;

type FromChild =
  | { readonly kind: 'given'; readonly seed: number; readonly given: Given }
  | { readonly kind: 'seed-done'; readonly seed: number }
  | { readonly kind: 'failed'; readonly seed: number; readonly given: Given; readonly why: string };

const { values, positionals } = parseCommandLine(USAGE, {
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: DEFAULT_SEEDS },
    lines: { type: 'string' },
    verbose: { type: 'boolean', default: false },
    child: { type: 'boolean', default: false },
    texts: { type: 'string' },
    planted: { type: 'boolean', default: false },
  },
});

const [, first, last] = /^(\d+)(?:\.\.(\d+))?$/.exec(values.seeds) ?? [];
const from = Number(first);
const to = Number(last ?? first);
const share = Math.ceil(LINES_IN_ALL / Math.max(1, to - from + 1));
const lines = Number(values.lines ?? Math.min(LINES_MAX, share));

function work(): number {
  const swarms = new Map<number, ReturnType<typeof formSwarm>>();
  const tell = (message: FromChild) => process.send?.(message);
  for (let seed = from; seed <= to; seed++) {
    const form = seed % SWARMS;
    const swarm = swarms.get(form) ?? formSwarm(form + 1);
    swarms.set(form, swarm);
    try {
      new FuzzSession(swarm, seed).run(lines, (given) => tell({ kind: 'given', seed, given }));
    } catch (error) {
      if (!(error instanceof FuzzFailure)) throw error;
      tell({ kind: 'failed', seed, given: error.given, why: error.why });
      return 1;
    }
    tell({ kind: 'seed-done', seed });
  }
  return 0;
}

function printFailure(seed: number, number: number, given: Given, why: string): void {
  console.log(`FAILED seed ${seed}, input ${number}: ${given.kind} on ${given.node}`);
  console.log(`  ${JSON.stringify(given.text)}`);
  console.log(`  ${why}`);
  console.log(`replay: npm run test:fuzz -- lines --seeds ${seed}..${seed} --lines ${number}`);
}

function watch(): Promise<number> {
  const child = fork(fileURLToPath(import.meta.url), [...process.argv.slice(2), '--child']);
  let given: Given | undefined;
  let seed = from;
  let number = 0;
  let total = 0;
  let failed = 0;
  return new Promise((resolve) => {
    const hang = () => {
      if (given) printFailure(seed, number, given, `timed out after ${HANG_MS / 1000} s`);
      failed++;
      child.kill('SIGKILL');
    };
    let timer = setTimeout(hang, HANG_MS);
    child.on('message', (message: FromChild) => {
      clearTimeout(timer);
      timer = setTimeout(hang, HANG_MS);
      seed = message.seed;
      if (message.kind === 'given') {
        given = message.given;
        number++;
        total++;
      } else if (message.kind === 'seed-done') {
        number = 0;
        if (seed % 25 === 0) console.log(`seed ${seed}: ${total} inputs`);
      } else {
        failed++;
        printFailure(seed, number, message.given, message.why);
      }
    });
    child.on('exit', (code) => {
      clearTimeout(timer);
      if (code !== 0 && failed === 0) {
        failed++;
        if (given) printFailure(seed, number, given, `the simulator exited with code ${code}`);
      }
      console.log(`${total - failed} passed, ${failed} failed`);
      resolve(failed > 0 ? 1 : 0);
    });
  });
}

/**
 * Injects deliberate simulator bugs, and checks that each one terminates only the program, request or node in
 * which it occurs.
 */
function runPlants(): number {
  const wrong = tryPlants();
  for (const what of wrong) console.log(`FAILED ${what}`);
  console.log(`${wrong.length > 0 ? 0 : 1} passed, ${wrong.length} failed`);
  return wrong.length > 0 ? 1 : 0;
}

const kinds = positionals.length > 0 ? positionals : FUZZERS;
const unknown = kinds.some((kind) => !FUZZERS.includes(kind));

if (!(from >= 0) || !(to >= from) || !(lines >= 1) || unknown) {
  console.error(USAGE);
  process.exitCode = 2;
} else if (values.child) {
  process.exitCode = work();
  process.disconnect?.();
} else if (values.planted) process.exitCode = runPlants();
else if (values.texts !== undefined) process.exitCode = await runContainTexts(values.texts);
else {
  let worst = 0;
  if (kinds.includes('cluster')) worst = runClusterSeeds(from, to, values.verbose);
  if (kinds.includes('images')) worst = Math.max(worst, runImageSeeds(from, to, lines));
  if (kinds.includes('contain')) worst = Math.max(worst, await runContainSeeds(from, to, lines));
  if (kinds.includes('properties')) {
    const last = positionals.length > 0 ? to : Math.min(to, from + PROPERTY_SEEDS - 1);
    worst = Math.max(worst, runPropertySeeds(from, last));
  }
  if (kinds.includes('lines')) worst = Math.max(worst, await watch());
  process.exitCode = worst;
}
