/** The current titles of steps that tests know from data stored by earlier releases. */
import { renumberStep } from '../src/labs/editions';
import { ownLab } from '../src/testing/own-labs';

/** Given a step's index (from 0) in a lab's first edition, returns the title of the corresponding step today. */
export function replacementOf(id: string, step: number): string {
  const { steps, renumbered } = ownLab(id);
  return steps[renumberStep(step, renumbered, steps.length)]!.title;
}
