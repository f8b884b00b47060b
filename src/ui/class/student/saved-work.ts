/** Whether the file that a student last saved has all of the work in this browser. */
import {
  passesIn,
  runsIn,
  type SubmittedPart,
  type SubmittedRun,
} from '../../../labs/class/index.ts';
import { Fingerprint } from '../../../lib/base/index.ts';
import { read, write } from './record-storage.ts';
import { SAVED } from './records.ts';

type Work = readonly (SubmittedPart | null)[];

/** A hash that changes with each command, answer and passed step. It is '' if there is no work. */
function stateOf(work: Work): string {
  const runs = work.flatMap((part, lab) =>
    runsIn<SubmittedRun>(part).flatMap((run) => {
      const answers = Object.values(run.steps).flatMap(({ answers: own, written }) => [
        ...Object.values(own).map(({ first, given = first }) => given),
        ...(written?.text ? [written.text] : []),
      ]);
      const counts = [run.lines.length, passesIn(run), answers.length];
      return counts.some(Boolean) ? JSON.stringify([lab, counts, answers]) : [];
    }),
  );
  return runs.length === 0 ? '' : new Fingerprint().text(runs.sort().join()).digest();
}

export const noteSaved = (id: string, work: Work): void => void write(SAVED + id, stateOf(work));

export const isUnsaved = (id: string, work: Work): boolean =>
  !['', read(SAVED + id)].includes(stateOf(work));
