/** A warning before an external lab starts: the commands, images and packages that the simulator lacks. */
import { useEffect, useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { NEEDS_US, needsScript } from '../../../labs/authoring/needs.ts';
import { tryScript } from '../checks/hidden-shell.ts';
import { currentMode } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';

export function Lacks({ lab }: { readonly lab: Lab }) {
  const [lacks, setLacks] = useState<readonly string[]>([]);
  const ready = useCluster((s) => s.ready);
  useEffect(() => {
    if (!ready || currentMode() === 'real') return;
    let wanted = true;
    void tryScript({ node: 'node1', text: needsScript(lab) }, NEEDS_US).then(
      // A check that doesn't finish says nothing about the lab, but what it has found is missing.
      ({ stdout }) => wanted && setLacks(stdout.split(/\r?\n/).filter((line) => line !== '')),
    );
    return () => {
      wanted = false;
    };
  }, [lab, ready]);
  if (lacks.length === 0) return null;
  return (
    <div className="guide-earlier" role="note">
      <p>{t`The simulator doesn’t have everything this lab needs. Steps that use the following will fail:`}</p>
      <ul>
        {lacks.map((lack) => (
          <li key={lack}>{translated(lack)}</li>
        ))}
      </ul>
    </div>
  );
}
