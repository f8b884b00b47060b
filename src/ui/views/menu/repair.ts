/** The action that ends the faults which one mark stands for. */
import type { ActiveFault } from '../../../api';
import type { Action } from '../../kit/controls/action';
import { repairText } from '../words/fault-words';
import { faultAction, healing } from './actions';

export function repairOf(faults: readonly ActiveFault[]): Action[] {
  if (faults.length === 0) return [];
  const label = repairText(faults[0]!);
  const steps = faults.map(({ mend }) => faultAction(label, `chaos ${mend}`));
  return healing({
    ...steps[0]!,
    command: steps.map(({ command }) => command).join('; '),
    run: () => {
      for (const step of steps) step.run();
    },
  });
}
