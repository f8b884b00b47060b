/**
 * Stopping the backend. Clusters are kept for the next start, unless someone asks to delete them: by answering the
 * question after Ctrl-C, or with `--on-interrupt delete`.
 */
import type { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface, type Interface } from 'node:readline';
import type { Options } from './options.ts';
import { durationOf } from './server/session.ts';

export type Ending = 'keep' | 'delete';

export interface Terminal {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
}

export interface StopPlan {
  readonly options: Pick<Options, 'on-interrupt' | 'resume' | 'keep' | 'state'>;
  /** The emitter of process signals such as SIGINT. */
  readonly signals: EventEmitter;
  /** Returns the number of clusters, both running and powered off. */
  readonly clusters: () => number;
  /** Returns the terminal on which to ask whether to delete the clusters; undefined if nobody can answer. */
  readonly terminal: () => Terminal | undefined;
  readonly log: (text: string) => void;
}

const ANSWERS: ReadonlyMap<string, Ending | 'cancel'> = new Map([
  ['', 'keep'],
  ['keep', 'keep'],
  ['delete', 'delete'],
  ['cancel', 'cancel'],
]);
const CHOICES = `  keep     stop, and resume at the next start (default)
  delete   stop, and delete every cluster with its files and images
  cancel   keep running`;

export const countOf = (clusters: number) => `${clusters} cluster${clusters === 1 ? '' : 's'}`;

/** Resolves when the backend has to stop. Later signals are ignored, so they can't cut the shutdown short. */
export function waitForStop(plan: StopPlan): Promise<Ending> {
  const { options, signals, clusters, terminal, log } = plan;
  return new Promise((resolve) => {
    let question: Interface | undefined;
    let isStopping = false;
    const stop = (ending: Ending) => {
      if (isStopping) return;
      isStopping = true;
      question?.close();
      if (clusters() > 0) log(summaryOf(ending, clusters(), options));
      resolve(ending);
    };
    const answer = (choice: Ending | 'cancel') => {
      question = undefined;
      if (choice === 'cancel') log('Still running.');
      else stop(choice);
    };
    signals.on('SIGINT', () => {
      // Ignore repeats: npm and sudo forward the signal, so one Ctrl-C can arrive twice. While the prompt is
      // open, a real second Ctrl-C arrives as a key press instead.
      if (question || isStopping) return;
      const wanted = options['on-interrupt'];
      if (wanted === 'delete') return stop('delete');
      const at = wanted === 'ask' && clusters() > 0 ? terminal() : undefined;
      if (at) question = ask(at, clusters(), answer);
      else stop('keep');
    });
    for (const name of ['SIGTERM', 'SIGHUP']) signals.on(name, () => stop('keep'));
  });
}

/**
 * Asks whether to keep or delete the clusters. Enter, Ctrl-C, Ctrl-D and a disconnected terminal all mean
 * "keep".
 */
function ask(terminal: Terminal, clusters: number, answer: (choice: Ending | 'cancel') => void) {
  const { output } = terminal;
  output.write(
    `\nThis server has ${countOf(clusters)} that may hold students' work.\n${CHOICES}\n`,
  );
  const prompt = 'Type keep, delete or cancel [keep]: ';
  const lines = createInterface({ ...terminal, terminal: true, prompt });
  let choice: Ending | 'cancel' | undefined;
  lines.on('line', (line) => {
    choice ??= ANSWERS.get(line.trim().toLowerCase());
    if (choice) lines.close();
    else lines.prompt();
  });
  lines.on('SIGINT', () => lines.close());
  lines.on('error', () => answer('keep'));
  lines.once('close', () => {
    if (!choice) output.write('\n');
    answer(choice ?? 'keep');
  });
  lines.prompt();
  return lines;
}

function summaryOf(ending: Ending, clusters: number, options: StopPlan['options']): string {
  const { resume, keep, state } = options;
  if (ending === 'delete') return `Deleting ${countOf(clusters)} ...`;
  const later = keep > 0 ? 'Their disks are kept.' : 'With --keep 0s, a later start deletes them.';
  return [
    `Keeping ${countOf(clusters)} in ${state}. Start Drydock again to resume.`,
    `Running nodes power off after ${durationOf(resume)} (--resume). ${later}`,
    'To delete all clusters, run the same command with --delete-clusters.',
  ].join('\n');
}

/** This process's terminal. A background job has none: reading from it would suspend the job. */
export function ownTerminal(): Terminal | undefined {
  const { stdin: input, stderr: output } = process;
  if (!input.isTTY || !output.isTTY) return undefined;
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  const [, , group, , , foregroundGroup] = fields;
  if (group !== foregroundGroup) return undefined;
  return { input, output };
}
