/** Buttons that break and restore a large cluster. Each one runs a `chaos` command. */
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import { locationOf } from '../../../api/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { chaos } from '../../state/session.ts';
import { numberOf } from './floor-plan.ts';

/** The share of the list to skip. Managers come first, so this picks a worker. */
const VICTIM_AT = 0.411;

// untranslated: a chaos command
const crash = (target: string | undefined) => target && `crash ${target}`;

/** The node to power off next. */
export function useVictim(): string | undefined {
  const running = useCluster((s) => s.model.nodes).filter(({ power }) => power === 'on');
  return running[Math.floor(running.length * VICTIM_AT)]?.name;
}

export function Faults({ children }: { readonly children: ReactNode }) {
  const nodes = useCluster((s) => s.model.nodes);
  const node = useVictim();
  const rack = node && `rack${locationOf(numberOf(node), nodes.length).rack}`;
  const button = (label: string, line: string | undefined) => (
    <button
      type="button"
      disabled={!line}
      title={line && `chaos ${line}`}
      onClick={() => void chaos(line!)}
    >
      {label}
    </button>
  );
  return (
    <div className="racks-buttons">
      {button(t`Power off a node`, crash(node))}
      {button(t`Power off a rack`, crash(rack))}
      {button(t`Clear all faults`, 'mend')}
      {children}
    </div>
  );
}
