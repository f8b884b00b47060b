/** What busy members do to the others, without Lifeguard and with it: the same run, both ways. */
import { useState } from 'react';
import type { BusyRun } from '../../../sim/experiments';
import { useExperiment } from '../../experiments/use-experiment';

export function Lifeguard() {
  const [seed, setSeed] = useState(1);
  const without = useExperiment('watchBusyMembers', false, seed);
  const with_ = useExperiment('watchBusyMembers', true, seed);
  return (
    <section className="lifeguard">
      <h2>
        Lifeguard, off and on <small>who may be slow itself accuses others less quickly</small>
      </h2>
      <p className="experiment-tools">
        <button type="button" onClick={() => setSeed(seed + 1)}>
          Run again
        </button>
      </p>
      {without && with_ ? (
        <>
          <Strip name="Off" run={without} />
          <Strip name="On" run={with_} />
          <p className="experiment-told">
            {without.members} members for {without.seconds / 60} minutes, {without.busy} of them too
            busy to read their messages for 8 s at a time. Each mark: somebody healthy was called
            dead.
          </p>
        </>
      ) : (
        <p className="experiment-told">Running</p>
      )}
    </section>
  );
}

function Strip({ name, run }: { readonly name: string; readonly run: BusyRun }) {
  const { falseDeaths, seconds } = run;
  return (
    <div className="strip">
      <strong>{name}</strong>
      <span className="strip-track" aria-hidden>
        {falseDeaths.map(({ at, member }) => (
          <i key={`${at} ${member}`} style={{ left: `${(100 * at) / seconds}%` }} />
        ))}
      </span>
      <span className="strip-count">
        {falseDeaths.length} false {falseDeaths.length === 1 ? 'death' : 'deaths'}
      </span>
    </div>
  );
}
