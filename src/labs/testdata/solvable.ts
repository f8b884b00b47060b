/** The check that a lab's solution solves it, and that no step's goals are met before its solution has run. */
import { expect } from 'vitest';
import { verifyAll } from '../../bin/labs/inline-machines';
import { MAX_NODES_PLAYED } from '../../testing/own-labs';
import { InlineCluster } from '../../host/inline';
import { versionNamed } from '../../api/versions';
import { allLabs } from '../built-in/every-lab';
import { isIncident, isPractice, type Lab } from '../lab/lab';
import { SEQUELS } from '../progress/sequels';

/** The image lab and the Swarm lab, which the quick tests play. */
export const MAIN_LABS = ['02-images', '01-swarm'];

/** incidents.test.ts plays the incidents, and practice.test.ts the practice tasks. */
export const LABS = allLabs().filter((lab) => !isIncident(lab) && !isPractice(lab));

/** Appends the steps of the follow-up lab, as if a learner continued with it on the same cluster. */
function withSequel(lab: Lab): Lab {
  const sequel = LABS.find(({ id }) => id === SEQUELS.get(lab.id)?.id);
  return { ...lab, steps: [...lab.steps, ...(sequel?.steps ?? [])] };
}

export async function expectSolvable(first: Lab, engine: string): Promise<void> {
  const lab = withSequel(first);
  const { seed, managers } = lab;
  const nodes = Math.min(lab.nodes, MAX_NODES_PLAYED);
  const engineVersion = versionNamed(engine)!;
  const machines = new InlineCluster({
    seed,
    nodes,
    ...(managers && { managers }),
    hub: 'real',
    engineVersion,
  });
  const proofs = await verifyAll(lab, machines);
  expect(proofs.flatMap(({ failures }) => failures)).toEqual([]);
  expect(proofs.length).toBe(lab.steps.length);
}
