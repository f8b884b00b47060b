/** The saved runs that hold a student's work on an assignment. */
import { runsIn } from '../../../labs/class/index.ts';
import { keys, loadRecords, refreshRecords } from './record-storage.ts';
import { ASIDE, keptAssignments, WORK, workAt, type RunWork } from './records.ts';

/** The title of the assignment that needs this run to be handed in, if one does. */
export async function assignmentWith(run: string): Promise<string | undefined> {
  await loadRecords();
  await refreshRecords();
  const holders = keys().filter(
    (key) =>
      (key.startsWith(WORK) || key.startsWith(ASIDE)) &&
      runsIn<RunWork>(workAt(key)).some((work) => work.run === run),
  );
  return keptAssignments().find(({ id }) =>
    holders.some((key) => key.startsWith(`${WORK}${id}.`) || key.startsWith(`${ASIDE}${id}.`)),
  )?.title;
}
