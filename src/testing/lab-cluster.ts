/** A new cluster on this thread, as a lab asks for it. */
import { versionNamed } from '../api/versions/index.ts';
import { inlineMachines } from '../bin/labs/inline-machines.ts';
import { InlineCluster } from '../host/inline/index.ts';
import type { Lab } from '../labs/index.ts';
import { enginesOf } from '../labs/authoring/engines.ts';
import { MAX_NODES_PLAYED } from './own-labs.ts';

export function labCluster(lab: Lab, engine: string | undefined = enginesOf(lab)[0]) {
  const { seed, managers, containerStartUs } = lab;
  const cluster = new InlineCluster({
    seed,
    nodes: Math.min(lab.nodes, MAX_NODES_PLAYED),
    ...(managers && { managers }),
    ...(containerStartUs && { containerStartUs }),
    hub: 'real',
    engineVersion: versionNamed(engine)!,
  });
  return inlineMachines(cluster);
}
