/**
 * Checks that are played on a copy of the learner's cluster. The cluster waits for a "survives" check, but takes
 * turns with the trials of a store.
 */
import type { Check } from '../../../labs/index.ts';
import type { StoreGoal } from '../../../labs/search/goal.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { checkView } from '../../state/check-view.ts';
import { currentMode, simulated } from '../../state/cluster.ts';

/** The results so far, for `LabView.scripts`. */
export const survivalResults = {};

let announce: () => void = () => undefined;

/** Sets the function to call when a test starts, since no cluster update arrives until it ends. */
export function onSurvivalTest(listener: () => void): void {
  announce = listener;
}

/** The goals, as JSON, that Break it has found a failure for. */
const broken = new Set<string>();

/** A goal that expects a failure waits for Break it, unless the guide solves the step or has no such button. */
function isDue({ store }: Check): boolean {
  if (!store?.expectsFailure || broken.has(JSON.stringify(store))) return true;
  const { assisted, progress } = useLab.getState();
  return assisted.includes(progress.step) || !allowsHelp('observation');
}

export async function noteBroken(goal: StoreGoal): Promise<void> {
  broken.add(JSON.stringify(goal));
  const { lab, progress } = useLab.getState();
  await testSurvival(lab.steps[progress.step]?.checks.filter(({ store }) => store === goal) ?? []);
  announce();
}

export async function testSurvival(all: readonly Check[]): Promise<void> {
  const checks = all.filter(isDue);
  if (!checks.some(({ survival, store }) => survival ?? store)) return;
  const { playSurvivals } = await import('../../../labs/checks/survival-runs.ts');
  const host = () => {
    announce();
    return currentMode() === 'real' ? undefined : simulated();
  };
  const { screens } = checkView();
  const open = () => host()?.sandbox();
  // Earlier simulator builds have no background copies.
  const openForTrials = () => (host()?.isOlder === false ? simulated().background() : undefined);
  await playSurvivals(checks, screens, open, survivalResults, openForTrials);
}
