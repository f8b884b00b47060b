/**
 * Runs and checks a whole transcript test: the output must match the expected text, and no internal simulator
 * error may occur, even a caught one, unless the transcript expects it.
 */
import { takeFaults } from '../../lib/base/index.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import { writeStep, type TranscriptTest, type Settings, type Step } from './transcript.ts';
import { allFit, difference, renewed } from './expected.ts';
import { DEFAULTS, TranscriptDriver } from './driver.ts';

export interface Outcome {
  readonly passed: number;
  /** Descriptions of the failures. */
  readonly failures: readonly string[];
  /**
   * The transcript rewritten with the actual output. Wildcards in the expected output are kept where they
   * still match.
   */
  readonly text: string;
  readonly run: SavedRun;
}

export interface PlayOptions {
  readonly settings: Partial<Settings>;
  /** The transcript's folder. */
  readonly folder: string;
  /** Called with the text of each step or comment in the transcript, after it has run. */
  readonly show: (text: string) => void;
}

/** Whether the transcript expects any output; one that does not is run without checks. */
function expectsAnything({ parts }: TranscriptTest): boolean {
  return parts.some(
    (part) => typeof part !== 'string' && part.action.kind !== 'file' && part.below.length > 0,
  );
}

/** Descriptions of the internal simulator errors caught since the last call. */
function faults(): string[] {
  const { count, faults: known } = takeFaults();
  const told = known.map(
    ({ scope, where, message, stack }) =>
      `an internal error stopped the ${scope} ${where}: ${message}\n${stack}`,
  );
  return count > known.length ? [...told, `${count - known.length} more faults`] : told;
}

/**
 * Compares a step's output lines with the expected ones. Returns a description of the mismatch, or undefined
 * if the step passes.
 */
function judge(step: Step, lines: readonly string[]): string | undefined {
  if (step.action.kind === 'expect-fault')
    return faults().length > 0 ? undefined : `line ${step.line}: no fault was contained so far`;
  if (allFit(step.below, lines)) return undefined;
  const about = difference(step.below, lines).map((line) => `  ${line}`);
  return [`line ${step.line}: ${step.source}`, ...about].join('\n');
}

export async function playTranscript(
  transcript: TranscriptTest,
  { settings, folder, show }: PlayOptions,
): Promise<Outcome> {
  takeFaults();
  const driver = new TranscriptDriver({ ...DEFAULTS, ...transcript.settings, ...settings }, folder);
  const judged = expectsAnything(transcript);
  const failures: string[] = [];
  const text: string[] = [];
  let passed = 0;
  let broken = false;
  for (const part of transcript.parts) {
    if (typeof part === 'string' || broken) {
      text.push(typeof part === 'string' ? part : writeStep(part, part.below));
      if (!broken) show(text.at(-1)!);
      continue;
    }
    let lines: readonly string[];
    try {
      lines = await driver.perform(part.action, part.below);
    } catch (error) {
      broken = true;
      const why = error instanceof Error ? (error.stack ?? error.message) : String(error);
      failures.push(`line ${part.line}: ${part.source}\n  stopped the transcript: ${why}`);
      text.push(writeStep(part, part.below));
      continue;
    }
    show(writeStep(part, lines));
    const failure = judged || part.action.kind === 'expect-fault' ? judge(part, lines) : undefined;
    if (failure !== undefined) failures.push(failure);
    else if (judged) passed++;
    const fits = judged && failure === undefined;
    text.push(writeStep(part, fits ? part.below : renewed(part.below, lines)));
  }
  failures.push(...faults());
  return { passed, failures, text: `${text.join('\n')}\n`, run: driver.cluster.save() };
}
