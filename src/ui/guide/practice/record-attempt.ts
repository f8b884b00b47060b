/** Records how a practice task went: at the first help, or when it is solved without any. */
import { isPractice } from '../../../labs/index.ts';
import { noteLab, readRecords } from '../../lab-state/lab-records.ts';
import { isResolved, urlOption, type LabState } from '../../lab-state/lab-store.ts';
import { afterAttempt, practiceIn } from './schedule.ts';

const isAided = ({ isHinted, assisted }: LabState) => isHinted || assisted.length > 0;
const isDecided = (state: LabState) => isAided(state) || isResolved(state);

export function recordAttempt(state: LabState, before: LabState): void {
  const { lab, isForeign } = state;
  // A saved run brings its lab and its result together, and isn't a new attempt.
  if (!isPractice(lab) || isForeign || lab !== before.lab) return;
  if (isDecided(before) || !isDecided(state)) return;
  const earlier = practiceIn(readRecords()[lab.id]);
  const isUnaided = !isAided(state);
  // The placement round asks about skills that the learner may never have met.
  if (!isUnaided && !earlier && urlOption('placement') !== null) return;
  const attempt = { at: Date.now(), variation: lab.variation?.number ?? 1, isUnaided };
  noteLab(lab.id, { practice: afterAttempt(earlier, attempt) });
}
