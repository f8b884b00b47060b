/** Suggestions for the lab to continue and the lab to start next, based on progress. */
import { t } from '../../../i18n/index.ts';
import { LAB_INDEX, type LabCard } from '../../../labs/built-in/catalog-index.ts';
import type { LabRecord, LabRecords } from '../../lab-state/lab-records.ts';

export type LabStatus = 'open' | 'begun' | 'done';

export function statusOf(id: string, records: LabRecords): LabStatus {
  const record = records[id];
  if (record?.isDone) return 'done';
  // A learner who skipped to the end has no step to return to.
  if (record?.run?.isFinished) return 'open';
  return record && (record.step > 0 || record.run || record.isBegun) ? 'begun' : 'open';
}

/** The most recent lab that is still in progress. */
export function leftLab(records: LabRecords): LabCard | undefined {
  return newest(records, 'begun');
}

/** The first unstarted lab after `passed`, or after the most recently completed lab. Wraps around. */
export function nextLab(records: LabRecords, passed?: string): LabCard | undefined {
  const last = LAB_INDEX.find(({ id }) => id === passed) ?? newest(records, 'done');
  const at = last === undefined ? 0 : LAB_INDEX.indexOf(last) + 1;
  const rest = [...LAB_INDEX.slice(at), ...LAB_INDEX.slice(0, at)];
  return rest.find(({ id }) => statusOf(id, records) === 'open');
}

/** The challenges that continue a lab's own program. */
const CHALLENGES = new Map([['replicate-it-yourself', 'diverging-replicas']]);

export function challengeAfter(id: string, records: LabRecords): LabCard | undefined {
  const card = LAB_INDEX.find((each) => each.id === CHALLENGES.get(id));
  return card && statusOf(card.id, records) !== 'done' ? card : undefined;
}

/** The lab that follows a chapter of a course, even if the learner has begun or done it before. */
export function chapterAfter(id: string): LabCard | undefined {
  const at = LAB_INDEX.findIndex((lab) => lab.id === id && lab.chapter !== undefined);
  return at < 0 ? undefined : LAB_INDEX[at + 1];
}

/** The first chapter of the course that needs only this lab, until the learner has begun it. */
export function courseAfter(id: string, records: LabRecords): LabCard | undefined {
  const first = LAB_INDEX.find(({ chapter, requires }) => chapter === 1 && requires.includes(id));
  return first && statusOf(first.id, records) === 'open' ? first : undefined;
}

function newest(records: LabRecords, status: LabStatus): LabCard | undefined {
  const touched = ({ id }: LabCard) => records[id]!.touched;
  return LAB_INDEX.filter(({ id }) => statusOf(id, records) === status).toSorted(
    (a, b) => touched(b) - touched(a),
  )[0];
}

/** "45 min", "2 h 5 min" */
export function formatMinutes(minutes: number): string {
  if (minutes < 60) return t`${minutes} min`;
  const hours = Math.floor(minutes / 60);
  const rest = minutes % 60;
  return rest === 0 ? t`${hours} h` : t`${hours} h ${rest} min`;
}

/** "Step 2 of 5". Records from early releases don't have the number of steps. */
export const formatStep = ({ step, steps }: LabRecord): string =>
  steps > 0 ? t`Step ${step + 1} of ${steps}` : t`Step ${step + 1}`;
