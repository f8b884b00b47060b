/** The active faults of the selected object, with their repairs. They come before everything else about it. */
import { useEffect, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ActiveFault } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import type { Selection } from '../../state/page-store.ts';
import { FAULT_LOOKS } from '../faults/fault-icons.ts';
import { useFaults } from '../faults/use-faults.ts';
import { faultsOn } from '../menu/faults-on.ts';
import { repairsOn } from '../menu/repair.ts';
import { Actions } from '../parts/Facts.tsx';
import { placedFaultText } from '../words/fault-words.ts';

export function useFaultsOn(target: Selection): readonly ActiveFault[] {
  const faults = useFaults();
  return useModel(useShallow((model) => faultsOn(target, { ...model, faults })));
}

export function Faults({ target }: { readonly target: Selection }) {
  const faults = useFaultsOn(target);
  const self = useRef<HTMLElement>(null);
  // The button that injects a fault is far below its repair.
  useEffect(() => {
    self.current?.scrollIntoView({ block: 'nearest' });
  }, [faults.length]);
  if (faults.length === 0) return null;
  return (
    <section ref={self} className="inspector-faults" aria-label={t`Faults`}>
      <ul>
        {faults.map((fault) => {
          const [Icon, tone] = FAULT_LOOKS[fault.detail.kind];
          const text = placedFaultText(fault);
          return (
            <li key={`${fault.mend} ${text}`} data-tone={tone}>
              <Icon size={14} aria-hidden /> {text}
            </li>
          );
        })}
      </ul>
      <Actions actions={repairsOn(target)} />
    </section>
  );
}
