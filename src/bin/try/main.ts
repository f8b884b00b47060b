/** `drydock try`: plays failures on a stack file, and prints the verdicts. */
import { accessSync, constants } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import { dirname } from 'node:path';
import { installWorkers } from '../../host/node/worker-threads.ts';
import { replaceFileSync } from '../../host/node/write-file.ts';
import { conversionAfterRefusal, type StackPlan } from '../../model/stack/index.ts';
import {
  headline,
  isWorse,
  StackTrial,
  warningsIn,
  workerPool,
  workersFor,
} from '../../model/try/index.ts';
import type { Advice, Finding, Pool, Report } from '../../model/try/index.ts';
import { groupsOf, worstByService } from '../../model/try/groups.ts';
import { reportHtml } from '../../model/try/html.ts';
import { print, printError, visible } from '../labs/print.ts';
import { tuneCompiler } from '../v8-tuning.ts';
import { NoReport, planOf, refusal } from './input.ts';
import { parseOptions, USAGE, type Options } from './options.ts';
import { reportJson, reportText } from './output.ts';

const EXIT = { passed: 0, failed: 1, noReport: 2, interrupted: 130 };
const MAX_WORKERS = 16;

export async function runTry(args: readonly string[], pool?: Pool): Promise<void> {
  if (args.includes('--help') || args.includes('-h')) return print(USAGE);
  try {
    process.exitCode = await tryStack(parseOptions(args), pool);
  } catch (error) {
    const { message } = error as Error;
    printError(message);
    if (args.includes('--json'))
      printJson({ error: message, ...(error instanceof NoReport && error.details) });
    process.exitCode = EXIT.noReport;
  }
}

/** Uses up to half of the computer's memory, or of its container's. */
function threadPool(plan: StackPlan): Pool {
  installWorkers();
  tuneCompiler();
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return workerPool(workersFor(plan, Math.min(MAX_WORKERS, availableParallelism()), memory / 2));
}

/** The patch for a file with CRLF line endings applies only if it keeps them. */
const printWithLineEndings = (text: string) =>
  console.log(text.split('\r\n').map(visible).join('\r\n'));
const printJson = (value: object) => console.log(JSON.stringify(value, undefined, 2));

/** Replaces the progress line, if someone is watching. */
function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}

async function tryStack(options: Options, pool: Pool | undefined): Promise<number> {
  const { html, failOn, failOnWarnings } = options;
  if (html !== undefined) accessSync(dirname(html), constants.W_OK);
  const plan = await planOf(options);
  const trial = new StackTrial(plan, pool ?? threadPool(plan));
  const stopper = new AbortController();
  const { signal } = stopper;
  const stop = () => stopper.abort();
  process.on('SIGINT', stop);
  try {
    showProgress('Deploying the stack…');
    const report = await trial.play({ signal, onProgress: (r) => showProgress(headline(r)) });
    const advice = options.advise ? await adviseAll(trial, report, signal) : [];
    const onProgress = (soFar: Report) => showProgress(`With the patch: ${headline(soFar)}`);
    const isPatched = options.advise && report.isComplete;
    const patch = isPatched ? await trial.patch(report, advice, { signal, onProgress }) : undefined;
    showProgress('');
    if (report.error !== undefined)
      throw refusal(report.error, conversionAfterRefusal(plan), options.path);
    if (options.json) printJson(reportJson(report, advice, patch));
    else printWithLineEndings(reportText(report, advice, patch));
    if (html !== undefined) replaceFileSync(html, reportHtml(report, advice, patch));
    if (signal.aborted) return EXIT.interrupted;
    const fails = failOn && report.findings.some(({ verdict }) => !isWorse(failOn, verdict));
    if (fails || (failOnWarnings && warningsIn(report).length > 0)) return EXIT.failed;
    const wasTested = report.findings.some(({ failure }) => failure.kind !== 'deploy');
    return wasTested ? EXIT.passed : EXIT.noReport;
  } finally {
    process.off('SIGINT', stop);
    await trial.close();
  }
}

/** Advises on the worst finding for each cause in each service. */
async function adviseAll(trial: StackTrial, report: Report, signal: AbortSignal) {
  // The JSON report can attach advice only to a failure's main finding, so that is preferred.
  const isMain = ({ id }: Finding) => report.findings.some((each) => each.id === id);
  const firsts = groupsOf(report)
    .flatMap((group) =>
      worstByService(group).map(
        (worst) =>
          group.find(
            (each) =>
              isMain(each) && each.service === worst.service && each.verdict === worst.verdict,
          ) ?? worst,
      ),
    )
    .filter(({ verdict }) => verdict !== 'unaffected');
  const advice: Advice[] = [];
  for (const finding of firsts) {
    if (signal.aborted) break;
    showProgress(`Trying changes for finding ${advice.length + 1} of ${firsts.length}…`);
    advice.push(await trial.advise(report, finding, { signal }));
  }
  return advice;
}
