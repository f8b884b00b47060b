/** The columns of an assignment, which can rebuild their lab as each student got it. */
import { memoized } from '../../lib/base/index.ts';
import { partsOf, variantOf, type Assignment } from './assignment.ts';
import { studentCopy } from './exam.ts';
import { columnsOf, type Column } from './sheet.ts';

const VARIANTS_KEPT = 32;

export function assignedColumns(assignment: Assignment): Column[] {
  const builders = assignment.labs.map((lab) => {
    // Only the students' copy of an exam has a translation for each variation.
    let copy: Assignment | undefined;
    return memoized(VARIANTS_KEPT, (variant: string) => {
      const own = { ...assignment, labs: [lab] };
      copy ??= assignment.exam ? studentCopy(own) : own;
      return partsOf(copy, variant)[0]!;
    });
  });
  return columnsOf(partsOf(assignment, '')).map((column) => ({
    ...column,
    sourceFor: (student) => builders[column.part]!(student ? variantOf(assignment, student) : ''),
  }));
}
