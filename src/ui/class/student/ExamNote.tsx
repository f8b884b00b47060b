/** The warning that a fault may cost a student the rest of an exam's lab, while Reset can still undo it. */
import { t } from '../../../i18n/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { faultsIn } from './exam-faults.ts';
import { openWork } from './follow-work.ts';

export function ExamNote() {
  const isExam = useLab((s) => s.lab.isExam);
  const hasFault = useCommands(
    ({ traces = [] }) => isExam && faultsIn(traces, openWork()?.steps ?? {}).length > 0,
  );
  if (!hasFault) return null;
  return (
    <p
      className="class-exam-note"
      role="alert"
    >{t`You injected or repaired a fault. Unless the task asked for that, goals that you meet afterward won’t count. To undo it, reset the step in which you did it.`}</p>
  );
}
