/** My runs, connected to the student's assignments, which it can't import. */
import { MyRuns } from '../runs/MyRuns';

const assignmentWith = async (run: string) =>
  (await import('../class/student/assigned-runs')).assignmentWith(run);

export function RunList() {
  return <MyRuns assignmentWith={assignmentWith} />;
}
