/** The page's means of repair: typing in the terminals, rewinding, and replaying solutions. */
import { english } from '../../../i18n';
import type { LabStep, SolutionLine } from '../../../labs';
import { repairsFor, repairStep, type Repair } from '../../../labs/assumptions';
import { isAssigned, rewindWork, useLab } from '../../lesson/lab-store';
import { host } from '../../state/cluster';
import { syncState } from '../../state/cluster-waits';
import { assertActive, pursue, replayTo, report, rewindStep, withAnswers } from '../catch-up';
import { enterStep } from '../lab-steps';
import { fastForward } from '../pace';
import { describeLine, perform, reclaimShell } from '../perform';
import { markStart } from '../step-clock';
import { installRepair } from './trouble-store';
import { currentWatch, inspect, situation } from './watcher';

/** The step that a repair last rewound. If it's in trouble again, the cause may be in an earlier step. */
let rewound: LabStep | undefined;

export function currentRepairs(): Repair[] {
  const state = useLab.getState();
  const { lab, reached, starts } = state;
  const { rewind } = host().can;
  const canReplay = rewind && !isAssigned(state);
  const canRewind = rewind && reached in starts && !(canReplay && rewound === lab.steps[reached]);
  return repairsFor(currentWatch(), situation().view, { canRewind, canReplay });
}

/** Carries out `shown`, which the learner has agreed to, and then whatever else it takes. */
export function repair(shown: Repair): Promise<void> {
  const { lab, reached: step, isForeign, isTouched } = useLab.getState();
  // On real nodes, an external lab runs only the commands that were on the screen.
  const isConfined = isForeign && !host().can.rewind;
  return pursue({ step }, async () => {
    const isRepaired = await repairWith(() => (isConfined ? [shown] : currentRepairs()));
    if (!isRepaired && !isConfined) throw new Error(english`The repair didn’t work.`);
    if (isTouched) return;
    // The step starts here, so that Reset keeps the repair, and its commands meet no goal.
    enterStep({ progress: withAnswers(lab, useLab.getState().progress), isTouched: false });
    await markStart();
  });
}

installRepair(async () => {
  await repairWith(() => currentRepairs().filter(({ kind }) => kind === 'commands'));
});

function repairWith(repairs: () => readonly Repair[]): Promise<boolean> {
  return repairStep({
    async inspect() {
      await syncState();
      await inspect();
      assertActive();
      return { trouble: currentWatch().trouble, repairs: repairs() };
    },
    apply,
    async wait(limitUs) {
      const pace = await fastForward(assertActive);
      await pace.until(() => false, { limitUs });
    },
  });
}

async function apply(chosen: Repair): Promise<void> {
  const { lab, reached, assisted } = useLab.getState();
  if (chosen.kind === 'commands') return type(chosen.lines);
  if (chosen.kind === 'rewind') {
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

async function type(lines: readonly SolutionLine[]): Promise<void> {
  const pace = await fastForward(assertActive);
  for (const line of lines) {
    report(describeLine(line));
    if (line.kind === 'command') await reclaimShell(line.command, pace);
    if (!(await perform(line, pace))) return;
  }
}
