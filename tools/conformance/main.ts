/**
 * `npm run test:conformance [-- KIND [FILE...]] [--only PREFIX,...] [--write DIR]`: replays recordings of
 * real systems on the simulator and ends with `N passed, N failed`. Without FILE it replays all recordings of
 * that kind in the repository; without KIND, all kinds. Exits with code 1 on a failure or a stale
 * excuse, and 2 on a usage error.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { KINDS } from './kinds.ts';
import { play, recordingsOf } from './recordings.ts';
import type { OracleOptions } from '../../src/testing/conformance/runner.ts';

const USAGE = `Usage:  npm run test:conformance -- [OPTIONS] [KIND [FILE...]]

Compare the simulator with recordings of real systems (all of e2e/recordings by default).
KIND is one of: ${Object.keys(KINDS).join(', ')}

Options:
  --only PREFIX,...   Run only the cases whose names start with a prefix
  --write DIR         Write the simulator's output to DIR`;

/** Resolves a file path, or the name of a recording such as `svc-01-basics`. */
function fileOf(kind: string, given: string): string {
  if (existsSync(given)) return given;
  return (
    recordingsOf(kind).find((file) => basename(file).replace(/\.json(\.gz)?$/, '') === given) ??
    given
  );
}

interface Arguments {
  readonly kinds: readonly string[];
  readonly files: readonly string[];
  readonly options: OracleOptions;
}

/** Parses the command line. Returns undefined on a usage error, and 'help' if help was requested. */
function parseArguments(argv: readonly string[]): Arguments | 'help' | undefined {
  try {
    const { values, positionals } = parseArgs({
      args: [...argv],
      allowPositionals: true,
      options: {
        only: { type: 'string', default: '' },
        write: { type: 'string' },
        help: { type: 'boolean', short: 'h' },
      },
    });
    if (values.help) return 'help';
    const [kind, ...files] = positionals;
    if (kind !== undefined && !Object.hasOwn(KINDS, kind)) return undefined;
    const options = {
      only: values.only.split(',').filter((part) => part !== ''),
      pick: <T>(cases: readonly T[]) => cases,
      write: values.write === undefined ? undefined : writer(values.write),
      print: (line: string) => console.log(line),
    };
    return { kinds: kind === undefined ? Object.keys(KINDS) : [kind], files, options };
  } catch {
    return undefined;
  }
}

function writer(dir: string): (file: string, content: unknown) => void {
  mkdirSync(dir, { recursive: true });
  return (file, content) =>
    writeFileSync(
      join(dir, basename(file).replace(/\.gz$/, '')),
      `${JSON.stringify(content, null, 1)}\n`,
    );
}

async function main(): Promise<number> {
  const args = parseArguments(process.argv.slice(2));
  if (args === undefined || args === 'help') {
    (args ? console.log : console.error)(USAGE);
    return args ? 0 : 2;
  }
  const sums: string[] = [];
  const news: string[] = [];
  let passed = 0;
  let excused = 0;
  let failed = 0;
  for (const kind of args.kinds) {
    const before = { passed, excused, failed };
    const named = args.files.map((file) => fileOf(kind, file));
    for (const file of named.length > 0 ? named : recordingsOf(kind)) {
      const name = basename(file);
      const played = await play(kind, file, args.options);
      if (!played) {
        console.log(`${name}: skipped, not a file of ${kind} cases`);
        if (args.files.length === 0) news.push(`${kind}/${name}: not a file of ${kind} cases`);
        continue;
      }
      console.log(`${name}: ${played.passed} passed, ${played.failures.length} failed`);
      passed += played.passed;
      excused += played.excused;
      failed += played.failures.length;
      news.push(...played.news.map((what) => `${kind}/${name}: ${what}`));
    }
    sums.push(
      `${kind}: ${passed - before.passed} passed (${excused - before.excused} with known differences), ${failed - before.failed} failed`,
    );
  }
  if (sums.length > 1) console.log(`\n${sums.join('\n')}`);
  if (news.length > 0) console.log(`\nunexpected results:\n  ${news.join('\n  ')}`);
  if (excused > 0)
    console.log(`${excused} passed with known differences (e2e/recordings/known-differences.json)`);
  console.log(`${passed} passed, ${failed} failed`);
  return news.length > 0 || passed + failed === 0 ? 1 : 0;
}

process.exitCode = await main();
