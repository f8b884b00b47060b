/** The search for predictions that never get their verdict, although the learner does what the guide says. */
import { SETTLE_US, type PredictionState } from '../progress/progress.ts';
import type { CarelessLearner } from './careless-learner.ts';

/** Each of these shows the answer, or the lab's. */
const FINAL: readonly PredictionState[] = ['right', 'wrong', 'different', 'unjudged'];

/**
 * The indexes of the predictions that stay open. `learner` has met the step's goals after a slip. `canReset` is
 * true if the slip was made in this step, so that **Reset** undoes it.
 */
export async function missingVerdicts(
  learner: CarelessLearner,
  predictions: readonly number[],
  canReset: boolean,
): Promise<number[]> {
  const isOpen = (one: CarelessLearner) => (at: number) => !FINAL.includes(one.prediction(at));
  if (!predictions.some(isOpen(learner))) return [];
  // Every open prediction asks the learner to run the step's commands, or to wait.
  const again = learner.fork();
  await again.follow(again.step.solution, true);
  await again.finish();
  if (predictions.some(isOpen(again))) await again.wait(SETTLE_US);
  await again.inspect();
  // Trouble comes with Undo or Repair, and `off-track` suggests Reset.
  if (again.trouble) return [];
  return predictions
    .filter(isOpen(again))
    .filter((at) => !(canReset && again.prediction(at) === 'off-track'));
}
