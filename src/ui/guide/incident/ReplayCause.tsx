/** The debrief's button that shows the incident again, with its explanation. */
import { useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { showError } from '../../state/page-store.ts';

export function ReplayCause() {
  const [isBusy, setBusy] = useState(false);
  const isAllowed = useHelp('why');
  const start = useLab((s) => s.starts[0]);
  // The first evidence script reproduces the symptom.
  const script = useLab((s) => s.lab.steps[0]?.evidence?.[0]?.script);
  if (!isAllowed || !start || !script || !host().can.rewind || host().isOlder) return null;
  const replay = () => {
    if (isBusy) return;
    setBusy(true);
    import('./replay.ts')
      .then((m) => m.replayCause(start.at, script))
      .catch((error: Error) => showError(t`The replay failed. ${translated(error.message)}`))
      .finally(() => setBusy(false));
  };
  return (
    <button type="button" className="guide-again" aria-disabled={isBusy} onClick={replay}>
      {isBusy ? t`Replaying…` : t`Replay the cause`}
    </button>
  );
}
