/** The loop that repairs the furthest step in the page. By itself, it only types commands. */
import { keyOf, troubleOf } from '../../../labs/guide/index.ts';
import { repairsFor, repairStep, type Repair } from '../../../labs/guide/telling.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { useGuide } from '../checks/guide-store.ts';
import { inspect } from '../checks/lab-checks.ts';
import { observation } from '../checks/observation.ts';
import { fastForward } from './pace.ts';
import { describeLine, perform, reclaimShell } from './perform.ts';

interface Job {
  /** Shows what is being done, and throws after Stop. */
  readonly report: (text: string) => void;
  readonly assertActive: () => void;
  readonly repairs?: () => readonly Repair[];
  readonly replay?: () => Promise<void>;
  /** Other settings are the learner's to keep, unless they have asked to undo one. */
  readonly undoesSetting?: boolean;
}

const gentleRepairs = () =>
  repairsFor(useGuide.getState(), observation().view, true).filter(
    ({ kind }) => kind === 'commands',
  );

/** Resolves to false if a trouble is left. */
export function repairWith(job: Job): Promise<boolean> {
  const { report, assertActive, repairs = gentleRepairs, replay, undoesSetting } = job;
  const asked = useGuide
    .getState()
    .differences.slice(0, undoesSetting ? 1 : 0)
    .map(keyOf);
  return repairStep({
    async inspect() {
      await syncState();
      await inspect();
      assertActive();
      const state = useGuide.getState();
      const setting = state.differences.find((each) => asked.includes(keyOf(each)));
      return { trouble: troubleOf(state) ?? setting, repairs: repairs() };
    },
    async apply(chosen) {
      if (chosen.kind === 'replay') return replay?.();
      const pace = await fastForward(assertActive);
      for (const line of chosen.lines) {
        report(describeLine(line));
        if (line.kind === 'command') await reclaimShell(line.command, pace);
        if (!(await perform(line, pace))) return;
      }
    },
    async wait(limitUs) {
      const pace = await fastForward(assertActive);
      await pace.until(() => false, { limitUs });
    },
  });
}
