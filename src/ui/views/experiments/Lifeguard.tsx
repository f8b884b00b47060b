/** An experiment that counts the false positives caused by overloaded members, with and without Lifeguard. */
import { useState } from 'react';
import { form, inContext, plural, t } from '../../../i18n/index.ts';
import type { BusyRun } from '../../../sim/experiments/index.ts';
import { useExperiment } from './use-experiment.ts';

export function Lifeguard() {
  const [seed, setSeed] = useState(1);
  const off = useExperiment('watchBusyMembers', false, seed);
  const on = useExperiment('watchBusyMembers', true, seed);
  const minutes = off && off.seconds / 60;
  return (
    <section>
      <h2>{t`Lifeguard`}</h2>
      <p>{t`With Lifeguard, a node that may be slow itself waits longer before it suspects others.`}</p>
      <p className="gossip-controls">
        <button type="button" onClick={() => setSeed(seed + 1)}>{t`Run again`}</button>
      </p>
      {off && on ? (
        <>
          <Strip name={inContext('setting')`Off`} run={off} />
          <Strip name={inContext('setting')`On`} run={on} />
          <p>
            {t`${off.members} members for ${minutes} minutes, ${off.busy} of which stop reading messages for 8 s at a time. Each mark is a healthy member that was declared dead.`}
          </p>
        </>
      ) : (
        <p>{t`Running…`}</p>
      )}
    </section>
  );
}

function Strip({ name, run }: { readonly name: string; readonly run: BusyRun }) {
  const { falseDeaths, seconds, progress } = run;
  const count = falseDeaths.length;
  return (
    <div className="gossip-strip" aria-busy={progress < 1}>
      <strong>{name}</strong>
      <span aria-hidden style={{ backgroundSize: `${100 * progress}%` }}>
        {falseDeaths.map(({ at, member }) => (
          <i key={`${at} ${member}`} style={{ left: `${(100 * at) / seconds}%` }} />
        ))}
      </span>
      <span className="gossip-count">
        {plural(count, form`${count} false positive`, form`${count} false positives`)}
      </span>
    </div>
  );
}
