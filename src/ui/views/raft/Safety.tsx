/** An indicator for each of Raft's safety properties. A property holds until a violation is observed. */
import { Check, X } from 'lucide-react';
import { localized, t, translated } from '../../../i18n/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { PropertyName } from '../../state/safety.ts';

type Shown = Exclude<PropertyName, 'vote kept'>;

const PROPERTIES: Readonly<Record<Shown, readonly [string, string]>> = localized(() => ({
  'election safety': [t`Election safety`, t`At most one leader is elected in each term.`],
  'leader append-only': [
    t`Leader append-only`,
    t`A leader never changes or deletes its own entries.`,
  ],
  'log matching': [
    t`Log matching`,
    t`If two logs have an entry with the same index and term, they are identical up to that entry.`,
  ],
  'leader completeness': [t`Leader completeness`, t`A new leader has every committed entry.`],
  'state machine safety': [
    t`State machine safety`,
    t`No two managers apply different commands at the same index.`,
  ],
  linearizable: [
    t`Linearizable reads`,
    t`A read never returns older data than an earlier read. A replaced leader violates this until it steps down, in real Swarm too.`,
  ],
}));

export function Safety() {
  const violations = useCluster((s) => s.broken);
  // The other properties need the logs, which real engines encrypt.
  const checked = (Object.keys(PROPERTIES) as Shown[]).filter(
    (name) => currentMode() !== 'real' || name === 'election safety',
  );
  return (
    <ul className="raft-safety">
      {checked.map((name) => {
        const [title, meaning] = PROPERTIES[name];
        const violation = violations[name];
        const Icon = violation === undefined ? Check : X;
        return (
          <li key={name} data-broken={violation !== undefined}>
            <Icon size="1.2em" role="img" aria-label={violation ? t`Violated` : t`Holds`} />
            <div>
              <b>{title}</b>
              <p>{meaning}</p>
              {violation !== undefined && <p role="status">{translated(violation)}.</p>}
            </div>
          </li>
        );
      })}
    </ul>
  );
}
