/** The teacher's current assignment, which the browser remembers. */
import { create } from 'zustand';
import {
  assignedColumns,
  csvOf,
  fileName,
  readAssignment,
  writeAssignment,
} from '../../../labs/class/index.ts';
import type { Assignment, Column, Row } from '../../../labs/class/index.ts';
import { store, stored } from '../../lab-state/lab-records.ts';
import { download } from '../../kit/download.ts';

const KEY = 'drydock.teach';

export const useTeach = create<{ readonly assignment: Assignment | undefined }>(() => {
  try {
    return { assignment: readAssignment(stored(KEY) ?? '') };
  } catch {
    return { assignment: undefined };
  }
});

export function setAssignment(assignment: Assignment | undefined): void {
  store(KEY, assignment ? writeAssignment(assignment) : '');
  useTeach.setState({ assignment });
}

export const columnsFor = (assignment: Assignment | undefined): Column[] =>
  assignment ? assignedColumns(assignment) : [];

export const exportCsv = (assignment: Assignment, rows: readonly Row[]): void =>
  download(fileName([assignment.title], 'csv'), csvOf(columnsFor(assignment), rows), 'text/csv');

/** The address of the main page. */
export const pageAddress = (): string => location.origin + location.pathname;
