/** The learner's moves between steps. */
import { t } from '../../../i18n/index.ts';
import { showError } from '../../state/page-store.ts';
import { showStep } from './lab-steps.ts';
import { isCatchingUp, isSettingUp, needsSolution, useLab } from '../../lab-state/lab-store.ts';

/** Goes to a step, or to the lab's end. If the cluster is behind, the guide first plays the missing solutions. */
export function moveStep(step: number): void {
  const state = useLab.getState();
  if (isCatchingUp(state)) return;
  if (state.happening) return showError(t`A drill is happening to your cluster. Go back first.`);
  const isNext = state.progress.step === state.reached && step === state.reached + 1;
  const isReady = step <= state.reached || (isNext && !needsSolution(state));
  if (isReady && !isSettingUp(state)) showStep(step);
  else void import('../solutions/catch-up.ts').then(({ catchUpTo }) => catchUpTo(step));
}
