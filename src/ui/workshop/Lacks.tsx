/** Before a lab from elsewhere begins: what its commands need and these machines do not have. */
import { useEffect, useState } from 'react';
import type { Lab } from '../../labs';
import { NEEDS_US, needsScript } from '../../labs/texts';
import { tryScript } from '../guide/hidden-shell';
import { currentMode } from '../state/cluster';
import { useCluster } from '../state/cluster-store';

const UNFINISHED = 'perhaps more: there was no time to look into all of its images and packages';

export function Lacks({ lab }: { readonly lab: Lab }) {
  const [lacks, setLacks] = useState<readonly string[]>([]);
  const ready = useCluster((s) => s.ready);
  useEffect(() => {
    if (!ready || currentMode() === 'real') return;
    let wanted = true;
    void tryScript({ node: 'node1', text: needsScript(lab) }, NEEDS_US).then(
      ({ stdout, exitCode }) => {
        const found = stdout.split(/\r?\n/).filter((line) => line !== '');
        if (wanted) setLacks(exitCode === undefined ? [...found, UNFINISHED] : found);
      },
    );
    return () => {
      wanted = false;
    };
  }, [lab, ready]);
  if (lacks.length === 0) return null;
  return (
    <div className="guide-earlier" role="note">
      <p>These machines do not have all that this lab needs. Steps that use it will fail:</p>
      <ul>
        {lacks.map((lack) => (
          <li key={lack}>{lack}</li>
        ))}
      </ul>
    </div>
  );
}
