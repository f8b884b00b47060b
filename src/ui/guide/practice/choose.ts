/** The choice of practice tasks: those that are due, and the one that ends a lab. */
import { labCard, PRACTICE_TASKS, type LabCard } from '../../../labs/built-in/catalog-index.ts';
import type { LabRecords } from '../../lab-state/lab-records.ts';
import { dayOf, dueDay, FIRST_GAP, practiceIn } from './schedule.ts';

const TASKS_A_DAY = 5;

/** The day on which a task is due. Infinity until the learner has tried it, or finished a lab that teaches it. */
function dueDayOf({ id, requires }: LabCard, records: LabRecords): number {
  const practice = practiceIn(records[id]);
  if (practice) return dueDay(practice);
  const finished = requires.flatMap((lab) => (records[lab]?.isDone ? records[lab].touched : []));
  return Math.min(...finished.map(dayOf)) + FIRST_GAP;
}

/**
 * Today's remaining tasks. Those that were tried before come first, so that a backlog can't delay their return.
 */
export function dueTasks(records: LabRecords, now = Date.now()): LabCard[] {
  const today = dayOf(now);
  const tried = PRACTICE_TASKS.flatMap(({ id }) => practiceIn(records[id]) ?? []);
  const left = TASKS_A_DAY - tried.filter(({ at }) => dayOf(at) === today).length;
  const isNew = ({ id }: LabCard) => Number(!practiceIn(records[id]));
  return PRACTICE_TASKS.filter((task) => dueDayOf(task, records) <= today)
    .toSorted((a, b) => isNew(a) - isNew(b) || dueDayOf(a, records) - dueDayOf(b, records))
    .slice(0, Math.max(0, left));
}

/** The tasks of a lab's skills. A lab without any gets those of the labs that it builds on. */
function tasksOf(lab: string): LabCard[] {
  const own = PRACTICE_TASKS.filter(({ requires }) => requires.includes(lab));
  return own.length > 0 ? own : (labCard(lab)?.requires ?? []).flatMap(tasksOf);
}

/** Challenges and reviews have no such task, because they consist of tasks. */
export function taskAfter(lab: string, records: LabRecords): LabCard | undefined {
  const kind = labCard(lab)?.kind;
  const tasks = kind === 'lesson' || kind === 'project' ? tasksOf(lab) : [];
  return tasks.find(({ id }) => !practiceIn(records[id])?.isUnaided) ?? tasks[0];
}
