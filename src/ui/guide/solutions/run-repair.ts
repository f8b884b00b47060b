/** The page's means of repair: typing in the terminals, and replaying solutions. */
import { english } from '../../../i18n';
import { troubleOf, type Difference } from '../../../labs/guide';
import { repairsFor, type Repair } from '../../../labs/guide/telling';
import { isAssigned, rewindWork, useLab } from '../../lab-state/lab-store';
import { host } from '../../state/cluster';
import { assertActive, pursue, replayTo, report, withAnswers } from './catch-up';
import { useGuide } from '../checks/guide-store';
import { observation } from '../checks/observation';
import { enterStep } from '../steps/lab-steps';
import { repairWith } from './repairer';
import { markStart } from '../steps/step-clock';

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

async function replay(): Promise<void> {
  const { reached, assisted } = useLab.getState();
  await replayTo(reached);
  // The learner had solved these steps before the guide repeated them.
  rewindWork({ assisted });
}
