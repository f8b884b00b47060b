/** A failed command's error. A terminal doesn't tell stderr from stdout, so it is picked from the output. */
import { unresolvedHost } from '../../api/index.ts';
import { stripControls } from '../../sim/script/index.ts';
import { ERROR_LINE } from './api-errors.ts';

const MAX_LENGTH = 600;
/** Programs start their errors with their own name. */
const COMPLAINT = /^[a-z][\w./-]*: /;
/** A pull's progress, which looks like such an error. */
const PULL_PROGRESS = /^(?:[0-9a-f]{12}: |\S+: Pulling from |docker\.io\/)/;
/** The end of a build whose RUN step failed, in the classic builder and in BuildKit. */
const RUN_FAILED = /returned a non-zero code|executor failed running|did not complete successfully/;
/** BuildKit puts the step's number and the elapsed time before each line that a step prints. */
const STEP_OUTPUT = /^(?:#\d+ )?\d+\.\d+ (?=\S)/;
const CLASSIC_PROGRESS = /^(?: ---> |Step \d+\/|Removing intermediate |\s*$)/;

export function errorIn(output: string): string {
  const text = stripControls(output).replace(/\r+\n/g, '\n').replace(/^.*\r/gm, '').trim();
  const start = ERROR_LINE.exec(text)?.index;
  return (start === undefined ? likelyError(text) : text.slice(start)).slice(0, MAX_LENGTH);
}

function likelyError(text: string): string {
  const lines = text.split('\n');
  const last = lines.at(-1) ?? '';
  // Package managers go on after a failed lookup, and end with errors that only follow from it.
  const lookup = lines.findLast((line) => unresolvedHost(line) !== undefined);
  if (lookup !== undefined) return lookup.replace(STEP_OUTPUT, '').trim();
  if (RUN_FAILED.test(text)) return lastStepOutput(lines) ?? last;
  const complaint = lines.findLast((line) => COMPLAINT.test(line) && !PULL_PROGRESS.test(line));
  const hasProgress = lines.some((line) => PULL_PROGRESS.test(line) || /^(Step \d|#\d)/.test(line));
  return complaint ?? (hasProgress || text.length > MAX_LENGTH ? last : text);
}

function lastStepOutput(lines: readonly string[]): string | undefined {
  const end = lines.findLastIndex((line) => line.startsWith("The command '"));
  if (end < 0) return lines.findLast((line) => STEP_OUTPUT.test(line))?.replace(STEP_OUTPUT, '');
  const start = lines.findLastIndex((line) => line.startsWith(' ---> Running in '));
  return lines.slice(start + 1, end).findLast((line) => !CLASSIC_PROGRESS.test(line));
}
