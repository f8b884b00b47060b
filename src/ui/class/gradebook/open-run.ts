/** A student's run, opened from the gradebook. */
import { t } from '../../../i18n/index.ts';
import { EDITION, puzzleIn } from '../../../labs/index.ts';
import * as grading from '../../../labs/class/index.ts';
import { LINK_MAX_LENGTH } from '../../../labs/files/index.ts';
import { download } from '../../kit/download.ts';
import { addressOf } from '../../state/run/run-link.ts';
import { pageAddress } from '../teacher/teach-store.ts';
import { keptSubmission } from './book-db.ts';

/** Opens the run in a new tab, with the guide at that step. Throws an error for the teacher. */
export async function openStudentRun(
  assignment: grading.Assignment,
  checksum: string,
  column: grading.Column,
  at?: number,
  runIndex = 0,
): Promise<void> {
  const { submission } = (await keptSubmission(checksum)) ?? {};
  if (!submission)
    throw new Error(t`This browser doesn’t have the submission. Add its file again.`);
  const { name, startedAs } = submission;
  const runs = grading.runsIn(grading.partsIn(submission)[column.part]);
  const { run, lines } = runs[runIndex]!;
  const steps = grading.withShared(runs[runIndex]!.steps, runs);
  const taken = { ...assignment, id: submission.assignment };
  const part = grading.partsOf(taken, grading.variantOf(taken, name, startedAs))[column.part]!;
  const puzzle = puzzleIn(part.lab.steps[column.step]);
  const moves = puzzle && steps[column.step]?.answers[puzzle.at]?.given;
  const solved = puzzle && moves && { answered: [puzzle.at], given: { [puzzle.at]: moves } };
  const lab = {
    edition: EDITION,
    files: part.files.filter(([path]) => path !== grading.TERMS_FILE),
    progress: { step: column.step, ...solved },
    // The run already contains every setup.
    prepared: Array.from({ length: grading.MAX_STEPS + 1 }, (_, i) => i - 1),
  };
  const address = addressOf(pageAddress() + (at === undefined ? '' : `?at=${at}`), {
    run,
    lines,
    lab,
  });
  if (address.length <= LINK_MAX_LENGTH) return void window.open(address, '_blank', 'noopener');
  download(grading.fileName([name, 'run'], 'txt'), address);
  throw new Error(
    t`This run is too large for a link, so it was downloaded. Drop it on Drydock’s page.`,
  );
}
