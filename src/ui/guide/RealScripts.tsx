/** On real machines there is no copy for a step's scripts to run in: the guide says so. */
import type { LabStep } from '../../labs';
import { currentMode } from '../state/cluster';
import { allow, mayRun, useAllowed } from './allowed-scripts';
import { refresh, useLab } from './lab-store';

export function RealScripts({ step }: { readonly step: LabStep }) {
  useAllowed();
  const isForeign = useLab((s) => s.isForeign);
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
      <p>
        This step is checked by scripts. They run in your real machines: what they change stays.
      </p>
      {asked.map(({ node, text }, i) => (
        <code key={i}>
          {node}: {text}
        </code>
      ))}
      {asked.length > 0 && (
        <button type="button" onClick={letRun}>
          Let them run
        </button>
      )}
    </div>
  );
}
