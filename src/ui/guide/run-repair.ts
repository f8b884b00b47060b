/** The page's means of repair: typing in the terminals, rewinding, and replaying solutions. */
import { english } from '../../i18n';
import type { LabStep } from '../../labs';
import { troubleOf, type Difference } from '../../labs/guide';
import { repairsFor, type Repair } from '../../labs/guide/telling';
import { isAssigned, rewindWork, useLab } from '../lesson/lab-store';
import { host } from '../state/cluster';
import { assertActive, pursue, replayTo, report, rewindStep, withAnswers } from './catch-up';
import { useGuide } from './guide-store';
import { observation } from './observation';
import { enterStep } from './lab-steps';
import { repairWith } from './repairer';
import { markStart } from './step-clock';

/** The step that a repair last rewound. If it's in trouble again, the cause may be in an earlier step. */
let rewound: LabStep | undefined;

export function currentRepairs(about?: Difference): Repair[] {
  const state = useLab.getState();
  const { lab, reached, starts } = state;
  const { rewind } = host().can;
  const canReplay = rewind && !isAssigned(state);
  const hasFailed = rewound === lab.steps[reached] && troubleOf(useGuide.getState());
  const canRewind = rewind && reached in starts && !(canReplay && hasFailed);
  return repairsFor(useGuide.getState(), observation().view, { canRewind, canReplay }, about);
}

/** Carries out `shown`, which the learner has agreed to, and then whatever else it takes. */
export function repair(shown: Repair): Promise<void> {
  const { lab, reached: step, isForeign, isTouched } = useLab.getState();
  // On real nodes, an external lab runs only the commands that were on the screen.
  const isConfined = isForeign && !host().can.rewind;
  const undoesSetting = !troubleOf(useGuide.getState());
  return pursue({ step }, async () => {
    const repairs = () => (isConfined ? [shown] : [shown, ...currentRepairs()]);
    const isRepaired = await repairWith({ report, assertActive, repairs, goBack, undoesSetting });
    if (!isRepaired && !isConfined) throw new Error(english`The repair didn’t work.`);
    if (isTouched) return;
    // The step starts here, so that Reset keeps the repair, and its commands meet no goal.
    enterStep({ progress: withAnswers(lab, useLab.getState().progress), isTouched: false });
    await markStart();
  });
}

async function goBack(kind: 'rewind' | 'replay'): Promise<void> {
  const { lab, reached, assisted } = useLab.getState();
  if (kind === 'rewind') {
    report(english`Rewinding to the start of the step…`);
    rewound = lab.steps[reached];
    await rewindStep(reached, true);
    return;
  }
  await replayTo(reached);
  rewound = undefined;
  // The learner had solved these steps before the guide repeated them.
  rewindWork({ assisted });
}
