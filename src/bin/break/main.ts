/** `drydock break`: searches folders' stores for a broken promise, and prints the verdicts. */
import { accessSync, constants, existsSync, mkdirSync, mkdtempSync, statSync } from 'node:fs';
import { availableParallelism, tmpdir, totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { buildContext, LINK_MODE } from '../../backend/snapshots/folder-tree.ts';
import { Included } from '../../backend/snapshots/included.ts';
import { publicFiles, tellChoice } from '../../backend/snapshots/public-files.ts';
import { installWorkers } from '../../host/node/worker-threads.ts';
import { replaceFileSync } from '../../host/node/write-file.ts';
import { breakFolder, type FolderProgress, type StoreFile } from '../../labs/break/index.ts';
import { StandIns } from '../../labs/folders/index.ts';
import { workerPool, type Pool } from '../../model/try/index.ts';
import { print, printError, printJson } from '../labs/print.ts';
import { tuneCompiler } from '../v8-tuning.ts';
import { parseOptions, splitArguments, USAGE, type Options } from './options.ts';
import { needsFile, outcomeOf, progressText, reportText, type Outcome } from './output.ts';
import { Progress } from './progress.ts';
import { filesOfVariables, variablesFrom } from './variables.ts';

const EXIT = { passed: 0, failed: 1, noVerdict: 2 };
const SIGNALS = { SIGINT: 130, SIGTERM: 143 };
const ARG_HINT = 'To pass it to the store, put --arg before it.';
const WORKER_BYTES = 600 * 2 ** 20;

export async function runBreak(all: readonly string[], pool?: Pool): Promise<void> {
  const [own, args] = splitArguments(all);
  if (own.includes('--help') || own.includes('-h')) return print(USAGE);
  try {
    const options = parseOptions(own, args);
    process.exitCode = await breakAll(options, pool ?? threadPool(options));
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    printError(
      code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION' ? `${message.split('. ')[0]}. ${ARG_HINT}` : message,
    );
    if (own.includes('--json')) printJson({ error: message });
    process.exitCode = EXIT.noVerdict;
  }
}

/** By default, uses up to half of the computer's memory, or of its container's. */
function threadPool({ jobs }: Options): Pool {
  installWorkers();
  tuneCompiler();
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const fitting = Math.max(1, Math.floor(memory / 2 / WORKER_BYTES));
  return workerPool(jobs ?? Math.min(availableParallelism(), fitting));
}

function treeOf(folder: string, included: Included) {
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) throw new Error(stats ? "it isn't a folder" : "it doesn't exist");
  return included.from(folder, (include) => buildContext(resolve(folder), include));
}

/** Throws before any search if a path of `--include` gives no file. */
function checkedIncluded({ include, folders }: Options): Included {
  const included = new Included(include);
  for (const folder of include.length > 0 ? folders : [])
    try {
      treeOf(folder, included);
    } catch (error) {
      // Among several folders, this one's verdict has the cause.
      if (folders.length === 1) throw new Error(`${folder}: ${(error as Error).message}`);
    }
  included.check(folders);
  return included;
}

/** A link to the run contains the files and the variables, so the search already runs without their secrets. */
function storeOf(
  folder: string,
  env: readonly string[],
  included: Included,
  tell: (line: string) => void,
) {
  const tree = treeOf(folder, included);
  const telling = { tell, optionFor: (path: string) => included.optionFor(folder, path) };
  tellChoice(tree, telling);
  const safe = publicFiles(tree, new StandIns(), telling, filesOfVariables(env));
  const variables = variablesFrom(env, safe.others);
  const replaced = env.flatMap((each, i) => (each === variables[i] ? [] : each.split('=')[0]!));
  if (replaced.length > 0)
    tell(
      `Replaced ${replaced.join(', ')} of --env with stand-ins. To keep a value, set it in the Dockerfile.`,
    );
  const files = safe.files.map(({ path, data, mode }): StoreFile => ({
    path,
    data,
    mode: mode === LINK_MODE ? 'link' : parseInt(mode, 8) & 0o777,
  }));
  return { files, env: variables };
}

/** Writes runs to files that are named after their folders. It never replaces a file. */
function runWriter({ save }: Options) {
  if (save !== undefined) {
    mkdirSync(save, { recursive: true });
    accessSync(save, constants.W_OK);
  }
  let target = save;
  return (outcome: Outcome): Outcome => {
    target ??= mkdtempSync(join(tmpdir(), 'drydock-break-'));
    const stem =
      outcome.folder
        .match(/[\p{L}\p{N}_]+/gu)
        ?.join('-')
        .slice(-60) ?? 'store';
    let file = join(target, `${stem}-run.txt`);
    for (let count = 2; existsSync(file); count++) file = join(target, `${stem}-${count}-run.txt`);
    replaceFileSync(file, `${outcome.link}\n`);
    return { ...outcome, file };
  };
}

async function breakAll(options: Options, pool: Pool): Promise<number> {
  const { folders, settings, seed, trialCount } = options;
  const included = checkedIncluded(options);
  const withFile = runWriter(options);
  const progress = new Progress(folders.length);
  const stopper = new AbortController();
  const { signal } = stopper;

  async function test(folder: string): Promise<Outcome> {
    const onProgress = (now: FolderProgress) => progress.show(folder, progressText(now));
    try {
      const tell = (line: string) => progress.tell(`${folder}: ${line}`);
      const { files, env } = storeOf(folder, settings.env, included, tell);
      const how = { pool, seed, trialCount, signal, onProgress };
      return outcomeOf(folder, await breakFolder(files, { ...settings, env }, how), options);
    } catch (error) {
      const why = signal.aborted ? 'it was interrupted' : (error as Error).message;
      const reason = `The folder wasn't tested, because ${why}.`;
      const problem = { kind: 'undeployed', reason } as const;
      return outcomeOf(folder, { kind: 'not-ready', problem }, options);
    } finally {
      progress.finish(folder);
    }
  }

  const stop = (name: keyof typeof SIGNALS) => {
    stoppedBy = name;
    stopper.abort();
  };
  let stoppedBy: keyof typeof SIGNALS | undefined;
  for (const name of Object.keys(SIGNALS)) process.once(name, stop);
  const outcomes: Outcome[] = [];
  const waiting = folders.entries();
  const work = async () => {
    for (const [i, folder] of waiting) outcomes[i] = await test(folder);
  };
  await Promise.all(Array.from({ length: pool.size }, work));
  for (const name of Object.keys(SIGNALS)) process.off(name, stop);
  const exitCode = report(outcomes, options, withFile);
  return stoppedBy ? SIGNALS[stoppedBy] : exitCode;
}

/** A run that can't be saved doesn't cost the verdicts. Returns the exit code. */
function report(outcomes: Outcome[], options: Options, withFile: (outcome: Outcome) => Outcome) {
  let isSaved = true;
  try {
    for (const [i, each] of outcomes.entries())
      if (needsFile(each, options)) outcomes[i] = withFile(each);
  } catch (error) {
    printError((error as Error).message);
    isSaved = false;
  }
  if (options.json) printJson({ stores: outcomes });
  else print(reportText(outcomes, options));
  const has = (verdict: Outcome['verdict']) => outcomes.some((each) => each.verdict === verdict);
  if (!isSaved) return EXIT.noVerdict;
  if (has('failure')) return EXIT.failed;
  return has('no-verdict') ? EXIT.noVerdict : EXIT.passed;
}
