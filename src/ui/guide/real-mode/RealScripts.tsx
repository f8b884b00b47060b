/** A notice in real mode that a step's check scripts run on the nodes themselves, not on a copy. */
import { t } from '../../../i18n/index.ts';
import { isIncident, type LabStep } from '../../../labs/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { allow, mayRun, useAllowed } from './allowed-scripts.ts';
import { refresh } from '../checks/lab-checks.ts';
import { useLab } from '../../lab-state/lab-store.ts';

export function RealScripts({ step }: { readonly step: LabStep }) {
  useAllowed();
  const isForeign = useLab((s) => s.isForeign);
  const isInIncident = useLab((s) => isIncident(s.lab));
  const scripts = [
    ...step.checks.flatMap(({ script }) => script ?? []),
    ...step.parts.flatMap((part) => ('question' in part && part.question.asks) || []),
  ];
  if (currentMode() !== 'real' || scripts.length === 0) return null;
  const asked = scripts.filter((script) => !mayRun(script, isForeign));
  const letRun = () => {
    allow(asked);
    refresh();
  };
  return (
    <div className="guide-earlier" role="note">
      <p>{t`This step is checked by scripts. They run on your real nodes, so any changes they make are permanent.`}</p>
      {isInIncident && (
        <p>{t`Real nodes have no journal. The daemon’s log is /var/log/dockerd.log.`}</p>
      )}
      {asked.map(({ node, text }, i) => (
        <code key={i}>
          {node}: {text}
        </code>
      ))}
      {asked.length > 0 && <button type="button" onClick={letRun}>{t`Allow scripts`}</button>}
    </div>
  );
}
