/** The page's means of repair: typing in the terminals, rewinding, and replaying solutions. */
import { english } from '../../i18n';
import type { LabStep, SolutionLine } from '../../labs';
import { keyOf, troubleOf } from '../../labs/guide';
import { repairsFor, repairStep, type Repair } from '../../labs/guide/telling';
import { isAssigned, rewindWork, useLab } from '../lesson/lab-store';
import { host } from '../state/cluster';
import { syncState } from '../state/cluster-waits';
import { assertActive, pursue, replayTo, report, rewindStep, withAnswers } from './catch-up';
import { useGuide } from './guide-store';
import { inspect } from './lab-checks';
import { observation } from './observation';
import { enterStep } from './lab-steps';
import { fastForward } from './pace';
import { describeLine, perform, reclaimShell } from './perform';
import { markStart } from './step-clock';

/** The step that a repair last rewound. If it's in trouble again, the cause may be in an earlier step. */
let rewound: LabStep | undefined;

export function currentRepairs(): Repair[] {
  const state = useLab.getState();
  const { lab, reached, starts } = state;
  const { rewind } = host().can;
  const canReplay = rewind && !isAssigned(state);
  const canRewind = rewind && reached in starts && !(canReplay && rewound === lab.steps[reached]);
  return repairsFor(useGuide.getState(), observation().view, { canRewind, canReplay });
}

/** Carries out `shown`, which the learner has agreed to, and then whatever else it takes. */
export function repair(shown: Repair): Promise<void> {
  const { lab, reached: step, isForeign, isTouched } = useLab.getState();
  // On real nodes, an external lab runs only the commands that were on the screen.
  const isConfined = isForeign && !host().can.rewind;
  const isSetting = !troubleOf(useGuide.getState());
  return pursue({ step }, async () => {
    const isRepaired = await repairWith(
      () => (isConfined ? [shown] : [shown, ...currentRepairs()]),
      isSetting,
    );
    if (!isRepaired && !isConfined) throw new Error(english`The repair didn’t work.`);
    if (isTouched) return;
    // The step starts here, so that Reset keeps the repair, and its commands meet no goal.
    enterStep({ progress: withAnswers(lab, useLab.getState().progress), isTouched: false });
    await markStart();
  });
}

/** Makes the repairs that only take commands, before the guide plays a solution. */
export const repairGently = (): Promise<boolean> =>
  repairWith(() => currentRepairs().filter(({ kind }) => kind === 'commands'));

/** Other settings are the learner's to keep, unless they have asked to undo one. */
function repairWith(repairs: () => readonly Repair[], undoesSettings = false): Promise<boolean> {
  const asked = useGuide.getState().differences.slice(0, Number(undoesSettings)).map(keyOf);
  return repairStep({
    async inspect() {
      await syncState();
      await inspect();
      assertActive();
      const state = useGuide.getState();
      const setting = state.differences.find((each) => asked.includes(keyOf(each)));
      return { trouble: troubleOf(state) ?? setting, repairs: repairs() };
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
