/** Suggestions for the lab to continue and the lab to start next, based on progress. */
import { LAB_CATALOGUE, labPaths, type LabEntry } from '../../labs';
import type { LabRecords } from '../guide/lab-records';

export type LabStatus = 'open' | 'begun' | 'done';

export function statusOf(id: string, records: LabRecords): LabStatus {
  const record = records[id];
  if (record?.isDone) return 'done';
  return record && record.step > 0 ? 'begun' : 'open';
}

/** The most recent lab that is still in progress. */
export function leftLab(records: LabRecords): LabEntry | undefined {
  return newest(records, 'begun');
}

/** The first unstarted lab after `passed`, or after the most recently completed lab. Wraps around. */
export function nextLab(records: LabRecords, passed?: string): LabEntry | undefined {
  const order = labPaths().flatMap(([, labs]) => labs);
  const last = order.find(({ id }) => id === passed) ?? newest(records, 'done');
  const at = last === undefined ? 0 : order.indexOf(last) + 1;
  const rest = [...order.slice(at), ...order.slice(0, at)];
  return rest.find(({ id }) => statusOf(id, records) === 'open');
}

function newest(records: LabRecords, standing: LabStatus): LabEntry | undefined {
  const touched = ({ id }: LabEntry) => records[id]!.touched;
  return LAB_CATALOGUE.filter(({ id }) => statusOf(id, records) === standing).toSorted(
    (a, b) => touched(b) - touched(a),
  )[0];
}

/** "45 min", "2 h 5 min" */
export function formatMinutes(minutes: number): string {
  if (minutes < 60) return `${minutes} min`;
  const rest = minutes % 60;
  return `${Math.floor(minutes / 60)} h${rest === 0 ? '' : ` ${rest} min`}`;
}
