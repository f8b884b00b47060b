/** The faults in the open lab of an exam that no task asked for. */
import { addedFaults, faultStepsIn, termsIn, unaskedFaults } from '../../../labs/class/index.ts';
import type { WorkByStep } from '../../../labs/class/index.ts';
import type { CommandTrace } from '../../../api/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { keptAssignment } from './records.ts';

/** By a lab's files, because finding them parses the assignment. */
const faultSteps = new WeakMap<object, readonly number[]>();

export function faultsIn(traces: readonly CommandTrace[], steps: WorkByStep): number[] {
  const { lab, files, starts } = useLab.getState();
  const terms = termsIn(files);
  if (!lab.isExam || !terms) return [];
  const added = addedFaults(lab, traces).filter((at) => at >= (starts[0]?.at ?? 0));
  if (added.length === 0) return [];
  if (!faultSteps.has(files!)) {
    const assignment = keptAssignment(terms.id);
    faultSteps.set(files!, assignment ? faultStepsIn(assignment, terms) : []);
  }
  return unaskedFaults(added, steps, faultSteps.get(files!)!);
}
