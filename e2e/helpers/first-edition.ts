/** The current titles of steps that tests know from data stored by earlier releases. */
import { renumberStep } from '../../src/labs/progress/editions.ts';
import { linkedStep } from '../../src/labs/progress/released-steps.ts';
import { ownLab } from '../../src/testing/own-labs.ts';

/** Given a step's index (from 0) in a lab's first edition, returns the title of the corresponding step today. */
export function replacementOf(id: string, step: number): string {
  const lab = ownLab(id);
  const second = renumberStep(step, lab.renumbered, lab.steps.length);
  return lab.steps[linkedStep(lab, String(second + 1))]!.title;
}
