/** The report of `drydock labs --ways` for one lab. */
import type { InlineCluster } from '../../host/inline/index.ts';
import { rehearse } from '../../labs/effects/rehearse.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import { findWays } from '../../labs/ways/search.ts';
import { inlineMachines } from './inline-machines.ts';
import { print } from './print.ts';

/** Resolves to true if nothing was found. */
export async function printWays(lab: Lab, cluster: InlineCluster): Promise<boolean> {
  const rehearsal = await rehearse(lab, inlineMachines(cluster.clone()));
  let isClean = true;
  for await (const { title, reports } of findWays(lab, inlineMachines(cluster), rehearsal)) {
    const failed = reports.filter(({ findings }) => findings.length > 0);
    const count = `${reports.length} ${reports.length === 1 ? 'way' : 'ways'}`;
    print(`    ${failed.length === 0 ? 'ok    ' : 'FAILED'} ${title} (${count})`);
    for (const { way, commands, findings } of failed) {
      print(`           with ${way}:`);
      for (const command of commands) print(`             | ${command}`);
      for (const { line, kind, about } of findings)
        print(`           line ${line}: ${kind}: ${about}`);
    }
    isClean &&= failed.length === 0;
  }
  return isClean;
}
