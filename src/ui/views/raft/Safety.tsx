/** An indicator for each of Raft's safety properties. A property holds until a violation is observed. */
import { Check, X } from 'lucide-react';
import { currentMode } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import type { PropertyName } from '../../state/safety';

const PROPERTIES: readonly (readonly [PropertyName, string, string])[] = [
  ['election safety', 'Election safety', 'At most one leader is elected in each term.'],
  [
    'leader append-only',
    'Leader append-only',
    'A leader never changes or deletes its own entries.',
  ],
  [
    'log matching',
    'Log matching',
    'If two logs have an entry with the same index and term, they are identical up to that entry.',
  ],
  ['leader completeness', 'Leader completeness', 'A new leader has every committed entry.'],
  [
    'state machine safety',
    'State machine safety',
    'No two managers apply different commands at the same index.',
  ],
  [
    'linearizable',
    'Linearizable reads',
    'A read never returns older data than an earlier read. A replaced leader violates this until it ' +
      'steps down, in real Swarm too.',
  ],
];

export function Safety() {
  const violations = useCluster((s) => s.broken);
  // The other properties need the logs, which real engines encrypt.
  const checked = PROPERTIES.filter(
    ([name]) => currentMode() !== 'real' || name === 'election safety',
  );
  return (
    <ul className="raft-safety">
      {checked.map(([name, title, meaning]) => {
        const violation = violations[name];
        const Icon = violation === undefined ? Check : X;
        return (
          <li key={name} data-broken={violation !== undefined}>
            <Icon size="1.2em" role="img" aria-label={violation ? 'Violated' : 'Holds'} />
            <div>
              <b>{title}</b>
              <p>{meaning}</p>
              {violation !== undefined && <p role="status">{violation}.</p>}
            </div>
          </li>
        );
      })}
    </ul>
  );
}
