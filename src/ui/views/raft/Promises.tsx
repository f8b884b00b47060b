/** A lamp for each thing that Raft promises, whatever fails: lit as long as nothing was seen against it. */
import { currentMode } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import type { PromiseName } from '../../state/promises';

const PROMISES: readonly (readonly [PromiseName, string, string])[] = [
  ['election safety', 'One leader a term', 'In one term at most one manager is elected.'],
  [
    'leader append-only',
    'Leaders only append',
    'A leader never changes or removes its own entries.',
  ],
  [
    'log matching',
    'Logs match',
    'Where two logs have the same index and term, everything before is the same too.',
  ],
  ['leader completeness', 'Leaders are complete', 'Each new leader has all that was committed.'],
  [
    'state machine safety',
    'Same commands applied',
    'No two managers apply different commands at one index.',
  ],
  [
    'linearizable',
    'Reads are up to date',
    'Linearizable: an answer never shows an older state than an earlier answer did. A deposed leader ' +
      'that has not noticed it breaks this for a while, in the real Swarm too.',
  ],
];

/** Those that can be judged without a look into the logs, which real engines keep to themselves. */
const SEEN_FROM_OUTSIDE: readonly PromiseName[] = ['election safety'];

export function Promises() {
  const broken = useCluster((s) => s.broken);
  const judged =
    currentMode() === 'real'
      ? PROMISES.filter(([name]) => SEEN_FROM_OUTSIDE.includes(name))
      : PROMISES;
  return (
    <section>
      <h2>Promises</h2>
      <ul className="promises">
        {judged
          .toSorted(([a], [b]) => Number(b in broken) - Number(a in broken))
          .map(([name, title, meaning]) => (
            <li key={name} data-broken={broken[name] !== undefined} title={meaning}>
              <span>
                {title}
                {broken[name] !== undefined && <small role="status">{broken[name]}.</small>}
              </span>
            </li>
          ))}
      </ul>
    </section>
  );
}
