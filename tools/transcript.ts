/**
 * `npm run test:transcript`: runs transcript tests on simulated nodes, and prints them as they run. Ends with
 * `N passed, N failed`. Exits with code 1 if anything failed, and 2 on a usage error.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import {
  TranscriptError,
  readTranscript,
  settingOf,
  SETTING_NAMES,
  type Settings,
} from '../src/testing/transcripts/transcript.ts';
import { playTranscript } from '../src/testing/transcripts/play.ts';
import { SYNTAX } from '../src/testing/transcripts/syntax.ts';
import { exitOnHelp } from './usage.ts';

const USAGE = `Usage:  npm run test:transcript -- [OPTIONS] [FILE...]

Run transcript tests. Reads standard input if FILE is "-" or omitted.

Options:
  --update                   Write the actual output back to the file
  --check                    Print only failures
  --nodes N                  Number of nodes (default 3)
  --seed SEED                Random seed (default 1)
  --size COLUMNSxROWS        Terminal size (default 120x40)
  --hub real|stand-in        Images that the simulated Docker Hub serves (default real)
  --limit SECONDS            Time limit per step, in virtual time (default 180)
  --engine-version VERSION   Docker version to simulate (default 28)
  --repo OWNER/NAME=FOLDER   Repositories to clone, separated by spaces
  --image NAME=FOLDER        Images to build on their first pull, separated by spaces
  --container-start TIME     Time to start a container, from 10ms to 60s (default 400ms)`;

interface Arguments {
  readonly files: readonly string[];
  readonly update: boolean;
  readonly check: boolean;
  readonly settings: Partial<Settings>;
}

function parseArguments(): Arguments | undefined {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        update: { type: 'boolean', default: false },
        check: { type: 'boolean', default: false },
        ...Object.fromEntries(SETTING_NAMES.map((name) => [name, { type: 'string' as const }])),
      },
    });
    const { update, check, ...given } = values;
    let settings: Partial<Settings> = {};
    for (const [name, value] of Object.entries(given)) {
      const setting = settingOf(name, String(value));
      if (!setting) return undefined;
      settings = { ...settings, ...setting };
    }
    const files = positionals.length > 0 ? positionals : ['-'];
    return { files, update: update === true, check: check === true, settings };
  } catch {
    return undefined;
  }
}

async function playFile(file: string, { update, check, settings }: Arguments) {
  const text = readFileSync(file === '-' ? 0 : file, 'utf8');
  const outcome = await playTranscript(readTranscript(text), {
    settings,
    folder: file === '-' ? process.cwd() : dirname(file),
    show: check ? () => undefined : (part) => console.log(part),
  });
  if (update && file !== '-' && outcome.text !== text) writeFileSync(file, outcome.text);
  for (const failure of outcome.failures) console.log(`\nFAILED ${file}, ${failure}`);
  return outcome;
}

async function main(): Promise<number> {
  exitOnHelp(`${USAGE}\n\n${SYNTAX}`);
  const args = parseArguments();
  if (!args) {
    console.error(USAGE);
    return 2;
  }
  let passed = 0;
  let failed = 0;
  for (const file of args.files) {
    try {
      const outcome = await playFile(file, args);
      passed += outcome.passed;
      failed += outcome.failures.length;
    } catch (error) {
      if (!(error instanceof TranscriptError)) throw error;
      console.error(`${file}, ${error.message}`);
      return 2;
    }
  }
  if (passed + failed > 0) console.log(`${passed} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}

process.exitCode = await main();
