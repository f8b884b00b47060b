/** The report of `drydock labs --slips` for one lab. */
import type { InlineCluster } from '../../host/inline/index.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import { findingText } from '../../labs/slips/findings.ts';
import { findSlips, type Ending } from '../../labs/slips/search.ts';
import { inlineMachines } from './inline-machines.ts';
import { print } from './print.ts';

const ENDINGS: readonly Ending[] = ['harmless', 'retried', 'undone', 'repaired', 'reset', 'stuck'];

/** Resolves to true if nothing was found. */
export async function printSlips(lab: Lab, cluster: InlineCluster): Promise<boolean> {
  let isClean = true;
  for await (const { title, endings, findings } of findSlips(lab, inlineMachines(cluster))) {
    const counts = ENDINGS.filter((ending) => endings.includes(ending)).map(
      (ending) => `${endings.filter((each) => each === ending).length} ${ending}`,
    );
    const slips = counts.length > 0 ? `slips: ${counts.join(', ')}` : 'no slips';
    print(`    ${findings.length === 0 ? 'ok    ' : 'FAILED'} ${title} (${slips})`);
    for (const finding of findings)
      print(`           line ${finding.line}: ${findingText(finding)}`);
    isClean &&= findings.length === 0;
  }
  return isClean;
}
