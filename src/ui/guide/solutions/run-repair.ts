/** The page's means of repair: typing in the terminals, and replaying solutions. */
import { english, t } from '../../../i18n/index.ts';
import { troubleOf, type Difference } from '../../../labs/guide/index.ts';
import { repairsFor, type Repair } from '../../../labs/guide/telling.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { isAssigned, rewindWork, useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { assertActive, pursue, replayTo, report, stopCatchingUp, withAnswers } from './catch-up.ts';
import { useGuide } from '../checks/guide-store.ts';
import { observation } from '../checks/observation.ts';
import { enterStep } from '../steps/lab-steps.ts';
import { repairWith } from './repairer.ts';
import { markStart } from '../steps/step-clock.ts';
import { whereRunStays } from '../undo/left-run.tsx';

export function currentRepairs(about?: Difference): Repair[] {
  const canReplay = host().can.rewind && !isAssigned(useLab.getState());
  return repairsFor(useGuide.getState(), observation().view, canReplay, about);
}

/** Carries out `shown`, which the learner has agreed to, and then whatever else it takes. */
export function repair(shown: Repair): Promise<void> {
  const { lab, reached: step, isForeign, isTouched } = useLab.getState();
  // On real nodes, an external lab runs only the commands that were on the screen.
  const isConfined = isForeign && !host().can.rewind;
  const undoesSetting = !troubleOf(useGuide.getState());
  return pursue({ step }, async () => {
    const repairs = () => (isConfined ? [shown] : [shown, ...currentRepairs()]);
    const isRepaired = await repairWith({ report, assertActive, repairs, replay, undoesSetting });
    if (!isRepaired && !isConfined) throw new Error(english`The repair didn’t work.`);
    if (isTouched) return;
    // The step starts here, so that Reset keeps the repair, and its commands meet no goal.
    enterStep({ progress: withAnswers(lab, useLab.getState().progress), isTouched: false });
    await markStart();
  });
}

/** It may follow a gentler repair that failed, so the question comes here and not at the button. */
async function replay(): Promise<void> {
  const isConfirmed = await confirmLoss({
    question: t`Repeat the earlier steps on new nodes?`,
    loss: `${t`The new nodes won’t have your own files and changes.`} ${whereRunStays()}`,
    action: t`Use new nodes`,
  });
  if (!isConfirmed) stopCatchingUp();
  assertActive();
  const { reached, assisted } = useLab.getState();
  await replayTo(reached);
  // The learner had solved these steps before the guide repeated them.
  rewindWork({ assisted });
}
