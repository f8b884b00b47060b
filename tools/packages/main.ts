/**
 * Compares the output of package examples with that of the real packages:
 *   node tools/packages/main.ts [--record] [WORD...]
 * Runs the examples whose name or file name contains one of the words, or all of them. `--record` runs them
 * with this computer's own programs instead, and saves their output.
 */
import { writeFileSync } from 'node:fs';
import { takeFaults } from '../../src/lib/base/index.ts';
import { allExamples, FOLDER, writeExamples } from './example.ts';
import { Player } from './play.ts';
import { npmArchive, record } from './real.ts';
import { exitOnHelp, reportCounts } from '../usage.ts';

exitOnHelp(`Usage:  node tools/packages/main.ts [--record] [WORD...]

Compare package examples with the output of the real packages. Each WORD
selects the examples that have it in their name or file name.

Options:
  --record   Run the examples with this computer's programs and save the output`);

const words = process.argv.slice(2).filter((word) => word !== '--record');
const isRecording = process.argv.includes('--record');

/** Lists the lines that appear only in the real output or only in ours. */
function difference(real: string, ours: string): string {
  const a = real.split('\n');
  const b = ours.split('\n');
  const only = (mark: string, lines: string[], others: string[]) =>
    lines.filter((line) => !others.includes(line)).map((line) => `  ${mark} ${line}`);
  const lines = [...only('real', a, b), ...only('ours', b, a)];
  return (lines.length > 0 ? lines : [...only('real', a, []), ...only('ours', b, [])]).join('\n');
}

let passed = 0;
let failed = 0;
for (const [file, examples] of allExamples()) {
  const chosen = examples.filter(
    ({ name }) => words.length === 0 || words.some((word) => `${file} ${name}`.includes(word)),
  );
  if (chosen.length === 0) continue;
  if (isRecording) {
    for (const example of chosen)
      for (const [line, text] of record(example)) example.commands.set(line, text);
    writeFileSync(`${FOLDER}${file}`, writeExamples(examples));
    continue;
  }
  const player = new Player();
  if (chosen.some(({ settings }) => !settings.has('pip'))) player.bring(npmArchive());
  for (const example of chosen) {
    const wrong = [...player.play(example)].filter(
      ([line, text]) => text !== example.commands.get(line),
    );
    for (const [line, text] of wrong)
      console.log(
        `DIFFERS ${example.name}: ${line}\n${difference(example.commands.get(line)!, text)}`,
      );
    const { faults } = takeFaults();
    for (const { stack } of faults) console.log(`FAULT ${example.name}: ${stack}`);
    if (wrong.length + faults.length > 0) failed++;
    else passed++;
  }
}
if (!isRecording) process.exitCode = reportCounts(passed, failed);
