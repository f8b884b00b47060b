/** The actions that end faults. */
import type { ActiveFault } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { serviceWithId } from '../../../model/index.ts';
import { applicable, type Action } from '../../kit/controls/action.ts';
import { currentModel } from '../../state/cluster-store.ts';
import type { Selection } from '../../state/page-store.ts';
import { repairText } from '../words/fault-words.ts';
import { CLEAR_FAULTS, faultAction, healing } from './actions.ts';
import { faultsOn } from './faults-on.ts';
import { chaosName } from './workload-faults.ts';

/** More would push an object's other actions out of sight. */
const MAX_REPAIRS = 4;

/** A repair for each fault, or one for all if there are many. */
const repairsOf = (faults: readonly ActiveFault[]): Action[] => [
  ...faults.slice(0, MAX_REPAIRS).flatMap((fault) => repairOf([fault])),
  ...(faults.length > MAX_REPAIRS ? healing(CLEAR_FAULTS) : []),
];

export function repairsOn(target: Selection): readonly Action[] {
  const faults = faultsOn(target, currentModel());
  const hangs = faults.filter(({ detail }) => detail.kind === 'hang');
  const service = target?.kind === 'service' && serviceWithId(currentModel(), target.service);
  // Each task of a service hangs by itself, but one command resumes them all.
  const repairs = repairsOf(
    service && hangs.length > 1
      ? [
          // untranslated: a command
          { ...hangs[0]!, mend: `hang ${chaosName(service, currentModel())} off` },
          ...faults.filter((fault) => !hangs.includes(fault)),
        ]
      : faults,
  );
  // The repair of a wider fault also changes other links.
  const isWide = ({ place }: ActiveFault) =>
    place.kind !== 'links' || place.from.length + place.to.length > 2;
  if (target?.kind === 'link' && (faults.length > 1 || faults.some(isWide)))
    repairs.push(
      ...healing(faultAction(t`Heal this link`, `chaos heal ${target.from} ${target.to}`)),
    );
  return applicable(repairs.filter((one, i) => repairs.findIndex(isSameAs(one)) === i));
}

export const isSameAs = (one: Action) => (other: Action) => one.command === other.command;

/** One action for all the faults that a mark stands for. */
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
