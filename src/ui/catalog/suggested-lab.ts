/** The choice of the one lab that the catalog leads with. */
import { LAB_INDEX, type LabCard } from '../../labs/built-in/catalog-index.ts';
import { leftLab, nextLab } from '../guide/progress/next-lab.ts';
import type { LabRecords } from '../lab-state/lab-records.ts';

/** The lab in progress, unless the learner has finished another since. Otherwise the open lab, or the next one. */
export function suggestedLab(records: LabRecords, open?: string): LabCard | undefined {
  const left = leftLab(records);
  const isAbandoned = (lab: LabCard) =>
    LAB_INDEX.some(
      ({ id }) => records[id]?.isDone && records[id].touched > records[lab.id]!.touched,
    );
  if (left && !isAbandoned(left)) return left;
  return (
    LAB_INDEX.find(({ id }) => id === open && !records[id]?.isDone) ?? nextLab(records) ?? left
  );
}
