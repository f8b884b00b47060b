/** The results of `drydock break`, as records for `--json` and as text. */
import type { StoreProblem, Violation } from '../../api/index.ts';
import { PROMISE_NAMES, type breakFolder, type FolderProgress } from '../../labs/break/index.ts';
import { noFailureText, problemText, trialText, violationText } from '../../labs/search/index.ts';
import { syncUntestedText, witnessesOf, type Failure } from '../../labs/search/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { addressOf } from '../../ui/state/run/run-link.ts';
import type { Options } from './options.ts';

/** A longer link would push the verdict off the screen, so it goes into a file. */
const MAX_PRINTED_LINK = 6000;

const HINT = 'To set the port, the peers or the requests, see "drydock break --help".';

/** docs/reference/file-formats.md describes the fields. */
export interface Outcome {
  readonly folder: string;
  readonly verdict: 'failure' | 'no-failure' | 'no-verdict';
  readonly promise: string;
  readonly port: number | null;
  readonly trials: number;
  readonly kind?: Violation['kind'] | StoreProblem['kind'];
  readonly sentence: string;
  readonly trial?: string;
  readonly link?: string;
  readonly file?: string;
  readonly output?: string;
}

/** The link plays the second before the failure. */
function linkOf({ recording, violation }: Failure, site: string): string {
  const at = Math.max(...witnessesOf(violation).map(({ endedAt }) => endedAt));
  const page = new URL(site);
  page.searchParams.set('from', String(at - SECOND_US));
  page.searchParams.set('at', String(at));
  return addressOf(page.href, { run: recording.run!, lines: [], lab: null });
}

export function outcomeOf(
  folder: string,
  result: Awaited<ReturnType<typeof breakFolder>>,
  { settings, site }: Options,
): Outcome {
  const common = { promise: PROMISE_NAMES[settings.promise.kind], port: result.port ?? null };
  if (result.kind === 'not-ready') {
    const { problem, output } = result;
    const details = {
      kind: problem.kind,
      sentence: problemText(problem),
      ...(output && { output }),
    };
    return { folder, verdict: 'no-verdict', ...common, trials: 0, ...details };
  }
  if (result.kind === 'failed') {
    const sentence = violationText(result.violation);
    const { kind } = result.violation;
    const details = { kind, sentence, trial: trialText(result.events), link: linkOf(result, site) };
    return { folder, verdict: 'failure', ...common, trials: result.number, ...details };
  }
  const { count, doubts, isSyncUntested } = result;
  const [doubt] = doubts;
  const caveats = isSyncUntested ? [syncUntestedText()] : [];
  const sentence = doubt ? problemText(doubt) : [`${noFailureText(count)}.`, ...caveats].join(' ');
  return {
    folder,
    verdict: doubt ? 'no-verdict' : 'no-failure',
    ...common,
    trials: count,
    ...(doubt && { kind: doubt.kind }),
    sentence,
  };
}

export const needsFile = ({ link }: Outcome, { folders, json, save }: Options): boolean =>
  link !== undefined &&
  (save !== undefined || (!json && (folders.length > 1 || link.length > MAX_PRINTED_LINK)));

export function progressText(progress: FolderProgress): string {
  switch (progress.kind) {
    case 'building':
      return 'building the image';
    case 'launching':
      return 'starting the replicas';
    case 'playing':
      return `trial ${progress.number} of ${progress.of}`;
    case 'shrinking':
      return `trial ${progress.number} failed, shrinking it to ${progress.left} of ${progress.from} lines`;
  }
}

const CONTENTS = "The run contains the folder's files, and your variables and arguments.";

const indented = (text: string) => text.replace(/^(?=.)/gm, '    ');

function detailsOf(outcome: Outcome): string {
  const { folder, verdict, promise, port, trials, sentence, trial, link, file, output } = outcome;
  const tested = `${promise}${port ? `, port ${port}` : ''}`;
  const heading = {
    failure: `failure in trial ${trials}`,
    'no-failure': 'no failure',
    'no-verdict': trials > 0 ? `no verdict, after ${trials} without a failure` : 'no verdict',
  }[verdict];
  const run = file
    ? `To open the run, drop this file onto Drydock's page. It contains the link.\n${file}`
    : link && `To open the run, start "drydock" and go to:\n${link}`;
  const parts = [
    `${folder}: ${heading} (${tested})\n${sentence}`,
    trial === '' ? 'It fails without any fault.' : trial && indented(trial),
    output && indented(output),
    run && `${CONTENTS}\n${run}`,
    port && (outcome.kind === 'bad-answer' || outcome.kind === 'undeployed') && HINT,
  ];
  return parts.filter(Boolean).join('\n\n');
}

function tableOf(outcomes: readonly Outcome[]): string {
  const rows = [
    ['FOLDER', 'VERDICT', 'TRIALS', 'RESULT'],
    ...outcomes.map(({ folder, verdict, trials, sentence }) => [
      folder,
      verdict.replace('-', ' '),
      String(trials),
      sentence.replace(/\s+/g, ' '),
    ]),
  ];
  const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]!.length));
  const lineOf = (row: string[]) => row.map((cell, i) => cell.padEnd(widthOf(i))).join('   ');
  return rows.map((row) => lineOf(row).trimEnd()).join('\n');
}

/** For several folders, the table comes last, so that it stays on the screen. */
export function reportText(outcomes: readonly Outcome[], { folders }: Options): string {
  if (folders.length === 1) return outcomes.map(detailsOf).join('');
  const detailed = outcomes.filter(({ link, output }) => link ?? output);
  return [...detailed.map(detailsOf), tableOf(outcomes)].join('\n\n');
}
