/** My runs, connected to the student's assignments, which it can't import. */
import { MyRuns } from '../runs/MyRuns.tsx';

const assignmentWith = async (run: string) =>
  (await import('../class/student/assigned-runs.ts')).assignmentWith(run);

export function RunList() {
  return <MyRuns assignmentWith={assignmentWith} />;
}
