/** The test of whether a lab's solution meets its goals, on the cluster that students get. */
import { InlineCluster } from '../../host/inline/index.ts';
import { scenarioOf } from '../../labs/class/run-checks.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import { verifyAll } from './inline-machines.ts';

export async function isSolvable(lab: Lab): Promise<boolean> {
  const steps = await verifyAll(lab, new InlineCluster(scenarioOf(lab)));
  return steps.every(({ failures }) => failures.length === 0);
}
