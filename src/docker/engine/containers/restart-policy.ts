/**
 * Restart policies: whether a container is restarted, and after what delay (moby `restartmanager`). Starting a
 * container manually resets its restart count and delay.
 */
import { MILLISECOND_US, SECOND_US } from '../../../lib/base/index.ts';
import type { Container } from './container.ts';

/**
 * The first restart delay (moby's `defaultTimeout`), the longest delay (`maxRestartTimeout`), and how long a
 * container must run for the backoff to reset.
 */
const DELAY_US = 100 * MILLISECOND_US;
const DELAY_MAX_US = 60 * SECOND_US;
const FORGET_US = 10 * SECOND_US;

/** Resets the restart state on a manual start (`Container.ResetRestartManager`). */
export function forgetRestarts(container: Container): void {
  container.restartCount = 0;
  container.restartDelayUs = 0;
  container.restartCanceled = false;
  container.hasBeenManuallyStopped = false;
}

/**
 * Decides whether the policy calls for a restart, like moby's `RestartManager.ShouldRestart`. Sending the
 * container any signal disables `unless-stopped`. Its stop signal disables every policy, which the caller
 * checks (`restartCanceled`).
 */
export function wantsRestart(container: Container): boolean {
  const { Name: name, MaximumRetryCount: max } = container.hostConfig.RestartPolicy;
  if (name === 'always') return true;
  if (name === 'unless-stopped') return !container.hasBeenManuallyStopped;
  if (name !== 'on-failure' || container.exitCode === 0) return false;
  return max === 0 || container.restartCount < max;
}

/** Counts the upcoming restart and returns its delay. */
export function delayOfRestart(container: Container, ranUs: number): number {
  const { restartDelayUs: last } = container;
  const next = last === 0 || ranUs >= FORGET_US ? DELAY_US : last * 2;
  container.restartDelayUs = Math.min(next, DELAY_MAX_US);
  container.restartCount++;
  return container.restartDelayUs;
}
