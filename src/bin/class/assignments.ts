/** The assignments of a live class: the current one, the earlier ones, and each student's progress in them. */
import { english } from '../../lib/base/index.ts';
import { LIMITS, type Assignment, type Status } from '../../labs/class/index.ts';
import { assignmentsIn, type ClassState, type Student } from './store.ts';

/** Makes an assignment the current one. A correction of an earlier one stays in its place instead. */
export function addAssignment(state: ClassState, offered: Assignment): void {
  const all = assignmentsIn(state);
  const known = all.find(({ id }) => id === offered.id);
  const lead = (offered.revision ?? 0) - (known?.revision ?? 0);
  const next =
    known && lead > 0
      ? all.with(all.indexOf(known), offered)
      : [...all.filter((each) => each !== known), lead < 0 ? known! : offered];
  if (next.length > LIMITS.assignments || JSON.stringify(next).length > LIMITS.assignmentsBytes)
    throw new Error(english`This class has no room for another assignment. Remove one first.`);
  arrange(state, next);
}

export function removeAssignment(state: ClassState, id: string): void {
  const others = assignmentsIn(state).filter((each) => each.id !== id);
  arrange(state, others);
}

function arrange(state: ClassState, assignments: readonly Assignment[]): void {
  state.assignment = assignments.at(-1);
  state.earlier = assignments.slice(0, -1);
  for (const student of state.students) {
    const statuses = [student.status, ...(student.earlier ?? [])];
    const statusIn = ({ id }: Assignment) => statuses.find((status) => status?.assignment === id);
    student.status = state.assignment && statusIn(state.assignment);
    student.earlier = state.earlier.flatMap((each) => statusIn(each) ?? []);
  }
}

/** Returns false if the status is about an assignment that the class doesn't have. */
export function noteStatus(state: ClassState, student: Student, status: Status): boolean {
  if (!assignmentsIn(state).some(({ id }) => id === status.assignment)) return false;
  const { id } = state.assignment!;
  if (status.assignment === id) student.status = status;
  else {
    const others = student.earlier?.filter((each) => each.assignment !== status.assignment) ?? [];
    student.earlier = [...others, status];
    // The teacher must see a raised hand, whichever assignment the student is working on.
    const cells = student.status?.cells ?? [];
    student.status = { assignment: id, cells, nodes: [], hasHandUp: status.hasHandUp };
  }
  return true;
}
