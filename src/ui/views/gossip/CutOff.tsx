/** Takes a machine off the network, and lets it back. */
import { useState } from 'react';
import type { NodeState } from '../../../host';
import { chaos } from '../../state/session';

interface CutOffProps {
  /** Machines that gossip. */
  readonly there: readonly NodeState[];
  readonly lost: readonly NodeState[];
}

export function CutOff({ there, lost }: CutOffProps) {
  const [chosen, choose] = useState('');
  const victim = there.find(({ name }) => name === chosen) ?? there.at(-1);
  if (lost.length > 0) {
    const [node] = lost;
    const line =
      node!.power === 'off' ? `start ${node!.name}` : node!.frozen ? `thaw ${node!.name}` : 'heal';
    return (
      <section className="cut-off">
        <button type="button" onClick={() => void chaos(line)}>
          Bring {node!.name} back
        </button>
        <p>It will deny its own death with a higher incarnation, and all believe it.</p>
      </section>
    );
  }
  if (!victim || there.length < 2) {
    return (
      <section className="cut-off">
        <p>One engine has nobody to talk to. Let another machine join the swarm.</p>
      </section>
    );
  }
  return (
    <section className="cut-off">
      <p>
        <button type="button" onClick={() => void chaos(`partition ${victim.name}`)}>
          Cut {victim.name} off
        </button>
        {there.length > 2 && (
          <select
            aria-label="Machine to cut off"
            value={victim.name}
            onChange={(event) => choose(event.target.value)}
          >
            {there.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        )}
      </p>
      <p>Who does not answer is suspected, and dead if nobody hears a denial in time.</p>
    </section>
  );
}
