/** `drydock labs --type`: the verdict on each command, as text and as data for `--json`. */
import { existsSync } from 'node:fs';
import { versionNamed } from '../../api/versions/index.ts';
import type { InlineCluster } from '../../host/inline/index.ts';
import { shellName, type Lab, type LabCommand } from '../../labs/lab/lab.ts';
import {
  commentFor,
  playLesson,
  verdictLabel,
  verdictText,
  type Played,
} from '../../labs/verdicts/index.ts';
import { fileOf, type FoundLab } from './find.ts';
import { inlineMachines } from './inline-machines.ts';
import { print } from './print.ts';

const LINES_SHOWN = 6;
const LINE_SHOWN = 300;
const WORDS = { well: 'ok', open: 'open', failed: 'FAILED', setup: 'SETUP', skipped: 'skip' };
const RESULTS = {
  well: 'succeeded',
  open: 'running',
  failed: 'failed',
  setup: 'setup-failed',
  skipped: 'skipped',
};
const PLACES = { outside: undefined, inside: 'container', prompt: 'program' };

/** A failure that the author has marked with `fails`. */
const isIntended = ({ command, end }: Played) => end === 'failed' && command.fails === true;
const isOk = (played: Played) => played.end !== 'failed' || isIntended(played);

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
  private readonly found: FoundLab;
  readonly records: object[] = [];
  /** The reason why the lesson couldn't be played. */
  error: { text: string; file: string; line?: number } | undefined;

  constructor(found: FoundLab) {
    this.found = found;
  }

  /** Notes the first such reason. The importer's messages start with a page and a line. */
  refuse(message: string): void {
    const { path } = this.found;
    const [, page, line, text = message] = /^([^:\n]+):(\d+): ([^]*)/.exec(message) ?? [];
    const file = page === undefined ? path : fileOf(path, page);
    this.error ??= { text, file, ...(line !== undefined && { line: Number(line) }) };
  }

  /** Plays the lab and prints its verdicts. Resolves to whether it passed. */
  async play(lab: Lab, engine: string, start: Start): Promise<boolean> {
    const { path, left } = this.found;
    const locate: Locate = ({ source }) => {
      if (!source) return { file: path };
      const file = fileOf(path, source.file);
      // A converted lab may have been moved away from its lesson. Only the page's name is known then.
      const isFound = left !== undefined || (file !== path && existsSync(file));
      return { file: isFound ? file : source.file, line: source.line };
    };
    const results = await playInline(lab, engine, start);
    if (results.length === 0) this.refuse('no command found');
    this.records.push(...results.map((played) => verdictRecord(played, engine, locate)));
    return printVerdicts(results, engine, locate);
  }
}

function verdictRecord(played: Played, engine: string, locate: Locate) {
  const { command, end, verdict } = played;
  return {
    ...locate(command),
    engine,
    node: command.node,
    terminal: (command.slot ?? 0) + 1,
    place: command.place && PLACES[command.place],
    command: command.text,
    ok: isOk(played),
    result: RESULTS[end],
    verdict: verdict.kind,
    text: verdictText(verdict),
    ...(verdict.kind === 'works' &&
      verdict.reason?.kind === 'filled' && { filled: verdict.reason.command }),
    ...(verdict.kind === 'fails' && { worksOn: verdict.worksOn, fix: verdict.instead?.command }),
    ...(verdict.kind === 'beyond' && { realMode: verdict.realMode }),
    ...(verdict.kind === 'earlier' && verdict.command && { needs: locate(verdict.command) }),
    comment: commentFor(played),
  };
}

/** A progress display redraws its line, and only the last version stays on the screen. */
const asShown = (line: string) => line.split('\r').findLast(Boolean)?.slice(0, LINE_SHOWN) ?? '';

/** Returns whether there were commands, and all are ok. */
function printVerdicts(results: readonly Played[], engine: string, locate: Locate): boolean {
  const detail = (text: string) => print(`           ${text}`.trimEnd());
  for (const played of results) {
    const { command, end, printed, verdict } = played;
    const text = command.text.replace(/\n[^]*/, ' ...');
    const within = command.place && PLACES[command.place];
    const word = WORDS[isIntended(played) ? 'well' : end];
    print(`    ${word.padEnd(6)} ${shellName(command)}${within ? ` (${within})` : ''}$ ${text}`);
    const { file, line } = locate(command);
    const place = line === undefined ? file : `${file}:${line}`;
    detail(`${place}: ${verdictLabel(verdict, engine)}. ${verdictText(verdict)}`);
    if (verdict.kind === 'fails') {
      if (verdict.worksOn) detail(`It works on Drydock's Docker ${verdict.worksOn}.`);
      if (verdict.instead) detail(`This works: ${verdict.instead.command}`);
    }
    const comment = commentFor(played);
    if (comment && !verdictText(verdict).includes(comment))
      detail(`If that is right for this lesson, settle it with ${comment}`);
    if (end !== 'well' && printed !== '')
      for (const each of printed.split('\n').slice(-LINES_SHOWN)) detail(`  | ${asShown(each)}`);
  }
  const count = (wanted: Played['end']) => results.filter(({ end }) => end === wanted).length;
  const isEmpty = count('setup') === results.length;
  if (isEmpty) print('    FAILED no command found');
  const intended = results.filter(isIntended).length;
  const failed = `${count('failed') - intended} failed`;
  const rest = intended > 0 ? `, ${intended} failed as intended` : '';
  print(`    ${count('well')} succeeded, ${count('open')} still running, ${failed}${rest}`);
  return !isEmpty && results.every(isOk);
}
