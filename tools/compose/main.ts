/**
 * `node tools/compose/main.ts`: compares our `docker compose config` with the real `docker-compose`, on ordinary
 * projects and on randomly generated files. `--record` saves the real output, so the tests can run without
 * the real program.
 *
 *     node tools/compose/main.ts [--program FILE] [--from N] [--count N] [--record]
 */
import { execFileSync } from 'node:child_process';
import { ADVICE, find } from '../clients/found.ts';
import { FOLDER, allCases, generated, keyOf, writeAnswers } from './answers.ts';
import { answerText, knownDifference } from './compare.ts';
import { ordinaryCases } from './ordinary.ts';
import { runRealConfig } from './real-config.ts';
import { runConfig } from './run-config.ts';
import { parseCommandLine } from '../usage.ts';

const USAGE = `Usage:  node tools/compose/main.ts [OPTIONS]

Compare the simulated "docker compose config" with the real one

Options:
  --program FILE   Path of the real docker-compose, version 2 or 5
  --from N         Number of the first generated file (default 1)
  --count N        Number of files to generate (default 300)
  --record         Save the real output for the unit tests`;

const { values } = parseCommandLine(USAGE, {
  options: {
    program: {
      type: 'string',
      default: find('compose 5') ?? find('compose 2') ?? 'docker-compose',
    },
    from: { type: 'string', default: '1' },
    count: { type: 'string', default: '300' },
    record: { type: 'boolean', default: false },
  },
});
/**
 * Maximum number of runs of the real program per case: Go's random map order makes several outputs possible.
 * A small map gives some orders only one time in eight.
 */
const TRIES = 64;
const SHOWN_LINES = 12;

function version(): string {
  try {
    return execFileSync(values.program, ['version'], { encoding: 'utf8' }).trim();
  } catch {
    console.error(`Could not run ${values.program}. To install it: ${ADVICE['compose 5']}`);
    process.exit(2);
  }
}

const program = version();
const release = /version v?2\./.test(program) ? '28' : '29';
const cases = values.record
  ? allCases()
  : [...ordinaryCases(FOLDER), ...generated(Number(values.from), Number(values.count))];
const answers: Record<string, readonly string[]> = {};
const known = new Map<string, number>();
let same = 0;
let different = 0;

for (const test of cases) {
  const ours = answerText(test, runConfig(test, release));
  const seen = new Set<string>();
  for (let i = 0; i < TRIES && !seen.has(ours); i++)
    seen.add(answerText(test, runRealConfig(values.program, test)));
  answers[keyOf(test)] = [...seen];
  if (seen.has(ours)) {
    same++;
    continue;
  }
  const reason = knownDifference(test, release);
  if (reason !== undefined) {
    known.set(reason, (known.get(reason) ?? 0) + 1);
    continue;
  }
  different++;
  const [real = ''] = seen;
  const theirs = real.split('\n');
  const own = ours.split('\n');
  const at = theirs.findIndex((line, index) => line !== own[index]);
  console.log(`\n${test.name}: ${test.args.join(' ')} (${seen.size} answers), line ${at + 1}`);
  for (const line of theirs.slice(at, at + SHOWN_LINES)) console.log(`  real  ${line}`);
  for (const line of own.slice(at, at + SHOWN_LINES)) console.log(`  ours  ${line}`);
}

for (const [reason, count] of known) console.log(`${count} known differences: ${reason}`);
console.log(`${program}: ${same} identical, ${different} different`);
if (values.record) writeAnswers(release, { program, answers });
process.exitCode = different === 0 ? 0 : 1;
