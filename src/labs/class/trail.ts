/**
 * The trail of a student's work: a short mark for each command and answer. Further work only adds marks, so the
 * gradebook can tell that one submission continues another without having their files.
 */
import { Fingerprint } from '../../lib/base/index.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import type { Part } from './assignment.ts';
import { returnsIn } from './run-checks.ts';
import type { WorkByStep } from './work.ts';

const MAX_COMMANDS = 100;
const MARK_LENGTH = 6;

/** The inputs up to the time `authored` came with the lab, so every student has them. */
export function trailOf(
  { terms, lab }: Pick<Part, 'terms' | 'lab'>,
  steps: WorkByStep,
  run: Pick<SavedRun, 'inputs'>,
  authored: number,
): string[] {
  const commands = returnsIn(run)
    .map(({ at }) => at)
    .filter((at) => at > authored)
    .slice(0, MAX_COMMANDS);
  // In an exam, the first answer is final. Elsewhere, only an accepted one is.
  const answers = Object.entries(steps).flatMap(([step, work]) =>
    Object.entries(work.answers)
      .filter(([, { given }]) => lab.isExam || given !== undefined)
      .map(([question, { first, at }]) => [step, question, first, at]),
  );
  // A written answer can be edited, so only its start is a mark.
  const written = Object.values(steps).flatMap((work) => work.written?.since ?? []);
  return [...commands, ...answers, ...written].map((event) =>
    new Fingerprint()
      .text(JSON.stringify([terms.part, event]))
      .digest()
      .slice(-MARK_LENGTH),
  );
}
