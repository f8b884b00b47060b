/** The test driver. docs/testing.md describes its four sets of tests. The last line is `N passed, N failed`. */
import { existsSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { sampleOffset } from '../../testing/sample';
import { parseCommandLine } from '../../testing/usage';
import { root } from '../install.mjs';
import { changedFiles, checkoutDigest } from './changes';
import { checkFiles } from './check-files';
import { skippedTests } from './platforms';
import { startPacks } from './prerequisites';
import { quickTests } from './quick';
import type { Outcome } from './reports';
import { runShards, type Shard } from './resume';
import { REPORTS, vitest } from './runners';
import { ALL, GATE } from './shards';

const USAGE = `Usage:  npm test -- [OPTIONS] [FILE...]

Run the quick tests, which need no browser

Options:
  --fast         Check your changes, or FILE... (same as npm run check)
  --full         Run the gate: static checks, and unit and browser tests of every feature
  --all          Run every test that needs no root

With --full or --all:
  --list         Print the names of the shards
  --shard NAME   Run only this shard (can be repeated)
  --resume       Skip the shards that have passed`;

const { values, positionals } = parseCommandLine(USAGE, {
  options: {
    fast: { type: 'boolean' },
    full: { type: 'boolean' },
    all: { type: 'boolean' },
    list: { type: 'boolean' },
    resume: { type: 'boolean' },
    shard: { type: 'string', multiple: true },
  },
  allowPositionals: true,
});

function refuse(message: string): never {
  console.error(`${message}\n\n${USAGE}`);
  process.exit(2);
}

function namedFile(name: string): string {
  const path = resolve(process.env['INIT_CWD'] ?? root, name);
  if (!existsSync(path)) refuse(`no such file: ${name}`);
  return relative(root, path).replaceAll(sep, '/');
}

/** The shards that the command line asks for; undefined for the quick tests and for `--fast`. */
function chosenShards(): readonly Shard[] | undefined {
  const { fast, full, all, list, resume, shard: names } = values;
  if (fast && (full || all)) refuse("--fast can't be combined with --full or --all");
  if (!fast && positionals.length > 0) refuse('FILE needs --fast');
  const isAll = all || (!fast && process.env['DRYDOCK_SHARE'] === 'all');
  if (!isAll && !full) {
    if (list || resume || names) refuse('--list, --shard and --resume need --full or --all');
    return undefined;
  }
  const shards = isAll ? ALL : GATE;
  const named = (name: string) =>
    shards.find((shard) => shard.name === name) ?? refuse(`no such shard: ${name}`);
  return names ? [...new Set(names)].map(named) : shards;
}

async function run(shards: readonly Shard[] | undefined): Promise<Outcome> {
  if (sampleOffset() !== 0)
    console.log('DRYDOCK_TURN or DRYDOCK_SHARE is set, so sampled unit tests play other cases.');
  if (values.fast)
    return checkFiles(positionals.length > 0 ? positionals.map(namedFile) : changedFiles());
  if (shards && shards.length > 1 && !values.resume) startPacks();
  if (shards)
    return runShards(shards, {
      record: join(REPORTS, 'passed.json'),
      checkout: checkoutDigest(),
      resumes: values.resume === true,
      print: console.log,
    });
  console.log('Running the quick tests ...');
  const outcome = await vitest('quick', quickTests(), {
    DRYDOCK_BUILT: '1',
    DRYDOCK_CASES: 'gate',
  });
  console.log('\nFor static checks, every lab and the browser tests, run: npm test -- --full');
  return outcome;
}

function printList(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(['', heading, ...lines.map((line) => `  ${line}`)].join('\n'));
}

const chosen = chosenShards();
if (values.list) console.log(chosen!.map(({ name }) => name).join('\n'));
else {
  const { passed, failed, flaky } = await run(chosen);
  printList(
    'Skipped on this system:',
    skippedTests().map(({ reason }) => reason),
  );
  printList('Passed only on retry, and must be fixed:', flaky);
  printList('Failed:', failed);
  console.log(`${passed} passed, ${failed.length} failed`);
  process.exitCode = failed.length === 0 ? 0 : 1;
}
