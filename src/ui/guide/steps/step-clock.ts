/** A step's place in virtual time: where it started, and when its faults are due. */
import { host, hostStarted, simulated } from '../../state/cluster.ts';
import { chaos } from '../../state/session.ts';
import { currentLab, noteStepStart, takeDueFaults, useLab } from '../../lab-state/lab-store.ts';
import type { StepStart } from '../../lab-state/saved-lab.ts';

let marking: Promise<void> | undefined;

/** The unfinished call of `markStart`, if there is one. */
export const pendingStart = () => marking;

/** Records the point in the run that "Reset this step" returns to. */
export function markStart(): Promise<void> {
  const own = recordStart().finally(() => {
    if (marking === own) marking = undefined;
  });
  marking = own;
  return own;
}

async function recordStart(): Promise<void> {
  const { lab, progress } = useLab.getState();
  if (!host().can.rewind) return;
  const start = await currentPoint();
  if (currentLab() === lab) noteStepStart(progress.step, start);
}

/** The present, as a point to rewind to. */
export async function currentPoint(): Promise<StepStart> {
  const { due } = useLab.getState();
  await hostStarted();
  const [{ now }, { run }] = await Promise.all([simulated().clock(), host().saveRest(0, 0)]);
  return { at: now, input: run.inputs.findLast(({ at }) => at <= now)?.id ?? 0, due };
}

/** Injects the scheduled faults that are due at `now`. */
export async function injectFaults(now: number): Promise<void> {
  await Promise.all(takeDueFaults(now).map(({ line }) => chaos(line)));
}
