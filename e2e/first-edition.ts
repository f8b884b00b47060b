/** The current titles of steps that tests know from data stored by earlier releases. */
import { renumberStep } from '../src/labs/editions';
import { ownLab } from '../src/testing/own-labs';

/** The title of the step that replaced a first-edition step, counted from 0. */
export function replacementOf(id: string, step: number): string {
  const { steps, renumbered } = ownLab(id);
  return steps[renumberStep(step, renumbered, steps.length)]!.title;
}
