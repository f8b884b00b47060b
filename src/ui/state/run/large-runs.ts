/** Writing and reading of runs without blocking input. A run with a dropped project takes seconds. */
import { wrap, type Remote } from 'comlink';
import type { RunPart } from '../../../host/index.ts';
import { LINKED_RUN_MAX, RUN_JOBS, type Wrapping } from './run-jobs.ts';
import { base64Length, checkRun } from './write-run.ts';

type Run = RunPart['run'];
type Jobs = typeof RUN_JOBS;

/** A shorter text is converted sooner than a worker starts. */
const WORKER_MIN_LENGTH = 200_000;
/** The typical length of an input's text, without its bytes. */
const INPUT_LENGTH = 100;
/** Source code shrinks to about a third in a run's file. */
const COMPRESSION = 3;

async function perform<T>(
  length: number,
  job: (jobs: Jobs | Remote<Jobs>) => T | Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  if (length < WORKER_MIN_LENGTH || typeof Worker === 'undefined') return job(RUN_JOBS);
  const worker = new Worker(new URL('./converter.ts', import.meta.url), { type: 'module' });
  const failure = new Promise<void>((resolve, reject) => {
    worker.addEventListener('error', () => resolve());
    signal?.addEventListener('abort', () => reject(signal.reason as Error));
  });
  try {
    // Work must be saved even if the worker can't be downloaded.
    return await Promise.race([job(wrap<Jobs>(worker)), failure.then(() => job(RUN_JOBS))]);
  } finally {
    worker.terminate();
  }
}

const lengthOf = (run: Run) => base64Length(run) + INPUT_LENGTH * run.inputs.length;

/** Resolves to '' if the run is too large for a link. Like `fileOfRun`, it rejects a run that would not open. */
export async function linkOfRun(run: Run, wrapping: Wrapping, signal: AbortSignal) {
  checkRun(run);
  if (base64Length(run) > LINKED_RUN_MAX) return '';
  return perform(lengthOf(run), (jobs) => jobs.link(run, wrapping), signal);
}

export const fileOfRun = (run: Run, wrapping: Wrapping) =>
  perform(lengthOf(run), (jobs) => jobs.file(run, wrapping));

/** Resolves to the run, or to an error message. */
export const runOfFile = (file: Blob) =>
  perform(file.size * COMPRESSION, (jobs) => jobs.read(file));

export const runOfText = (text: string) => perform(text.length, (jobs) => jobs.parse(text));
