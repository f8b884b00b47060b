/** The check that a lab's solution solves it, and that no step's goals are met before its solution has run. */
import { expect } from 'vitest';
import { labCluster } from '../../testing/lab-cluster.ts';
import { verifyLab } from '../authoring/verify.ts';
import { allLabs } from '../built-in/every-lab.ts';
import { needsRehearsal, type StepRehearsal } from '../effects/rehearsal.ts';
import { Rehearser } from '../effects/rehearse.ts';
import { storedRehearsal } from '../effects/stored.ts';
import { isIncident, isPractice, type Lab, type LabStep } from '../lab/lab.ts';

/** The image lab and the Swarm lab with their sequels, which the quick tests play. */
export const MAIN_LABS = ['02-images', '02-images-in-layers', '01-swarm', '01-swarm-at-work'];

/** Incidents, practice tasks and the course have tests of their own in labs/built-in. */
export const LABS = allLabs().filter((lab) => !isIncident(lab) && !isPractice(lab) && !lab.project);

export async function expectSolvable(lab: Lab, engine?: string): Promise<void> {
  for await (const { failures } of verifyLab(lab, labCluster(lab, engine)))
    expect(failures).toEqual([]);
}

class VerifyingRehearser extends Rehearser {
  protected override async rehearseSetup(step: LabStep) {
    const effect = await super.rehearseSetup(step);
    await this.verifyStart(step);
    return effect;
  }

  override async rehearse(step: LabStep) {
    const rehearsal = await super.rehearse(step);
    await this.verifyEnd(step);
    expect(this.failures).toEqual([]);
    return rehearsal;
  }
}

/** One play, on the lab's default Docker version, verifies both its solution and its stored rehearsal. */
export async function expectAsRehearsed(lab: Lab): Promise<void> {
  if (!needsRehearsal(lab)) return expectSolvable(lab);
  const player = new VerifyingRehearser(lab, labCluster(lab));
  await player.begin();
  const steps: StepRehearsal[] = [];
  for (const step of lab.steps) {
    steps.push(await player.rehearse(step));
    player.next();
  }
  expect(steps.map(({ isSolved }) => isSolved)).not.toContain(false);
  expect(await storedRehearsal(lab), `Run: npm run gen -- rehearsals ${lab.id}`).toEqual(steps);
}
