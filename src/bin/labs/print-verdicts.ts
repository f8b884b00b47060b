/** `drydock labs --type`: the verdict on each command, as text and as data for `--json`. */
import { basename, join } from 'node:path';
import { versionNamed } from '../../api/versions';
import type { InlineCluster } from '../../host/inline';
import { shellName, type Lab, type LabCommand } from '../../labs/lab/lab';
import { playLesson, verdictLabel, verdictText, type Played } from '../../labs/verdicts';
import type { FoundLab } from './find';
import { inlineMachines } from './inline-machines';
import { print } from './print';

const LINES_SHOWN = 6;
const WORDS = { well: 'ok', open: 'open', failed: 'FAILED', setup: 'SETUP', skipped: 'skip' };
const RESULTS = {
  well: 'succeeded',
  open: 'running',
  failed: 'failed',
  setup: 'setup-failed',
  skipped: 'skipped',
};

type Start = (version: string) => InlineCluster;
/** Only a Markdown lesson's commands know their line. */
type Locate = (command: LabCommand) => { file: string; line?: number | undefined };

export async function playInline(lab: Lab, engine: string, start: Start) {
  const play = playLesson(lab, versionNamed(engine)!, (version) =>
    Promise.resolve(inlineMachines(start(version))),
  );
  let results: readonly Played[] = [];
  for await (const latest of play) results = latest;
  return results;
}

export class VerdictReport {
  readonly records: object[] = [];

  constructor(private readonly found: FoundLab) {}

  /** Plays the lab and prints its verdicts. Resolves to whether it passed. */
  async play(lab: Lab, engine: string, start: Start): Promise<boolean> {
    const { path } = this.found;
    const locate: Locate = ({ source }) => ({
      file: !source || source.file === basename(path) ? path : join(path, source.file),
      line: source?.line,
    });
    const results = await playInline(lab, engine, start);
    this.records.push(...results.map((played) => verdictRecord(played, engine, locate)));
    return printVerdicts(results, engine, locate);
  }
}

function verdictRecord({ command, end, verdict }: Played, engine: string, locate: Locate) {
  return {
    ...locate(command),
    engine,
    node: command.node,
    command: command.text,
    result: RESULTS[end],
    verdict: verdict.kind,
    text: verdictText(verdict),
    ...(verdict.kind === 'works' &&
      verdict.reason?.kind === 'filled' && { filled: verdict.reason.command }),
    ...(verdict.kind === 'fails' && { worksOn: verdict.worksOn, fix: verdict.instead?.command }),
    ...(verdict.kind === 'beyond' && { realMode: verdict.realMode }),
    ...(verdict.kind === 'earlier' && { needs: locate(verdict.command) }),
  };
}

/** Returns whether there were commands, and none failed. */
function printVerdicts(results: readonly Played[], engine: string, locate: Locate): boolean {
  const detail = (text: string) => print(`           ${text}`.trimEnd());
  for (const { command, end, printed, verdict } of results) {
    const text = command.text.replace(/\n[^]*/, ' ...');
    print(`    ${WORDS[end].padEnd(6)} ${shellName(command)}$ ${text}`);
    const { file, line } = locate(command);
    const place = line === undefined ? file : `${file}:${line}`;
    detail(`${place}: ${verdictLabel(verdict, engine)}. ${verdictText(verdict)}`);
    if (verdict.kind === 'fails') {
      if (verdict.worksOn) detail(`It works on Drydock's Docker ${verdict.worksOn}.`);
      if (verdict.instead) detail(`This works: ${verdict.instead.command}`);
    }
    if (end !== 'well' && printed !== '')
      for (const each of printed.split('\n').slice(-LINES_SHOWN)) detail(`  | ${each}`);
  }
  const count = (wanted: Played['end']) => results.filter(({ end }) => end === wanted).length;
  const isEmpty = count('setup') === results.length;
  if (isEmpty) print('    FAILED no command found');
  const failed = count('failed');
  print(`    ${count('well')} succeeded, ${count('open')} still running, ${failed} failed`);
  return !isEmpty && failed === 0;
}
