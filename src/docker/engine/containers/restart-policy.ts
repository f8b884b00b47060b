/**
 * Whether a restart policy brings a container back, and after how long (moby `restartmanager`). What it
 * remembers is kept until somebody starts the container by hand.
 */
import { MILLISECOND_US, SECOND_US } from '../../../lib/base';
import type { Container } from './container';

/** `defaultTimeout`, `maxRestartTimeout`, and the run that forgets them. */
const DELAY_US = 100 * MILLISECOND_US;
const DELAY_MAX_US = 60 * SECOND_US;
const FORGET_US = 10 * SECOND_US;

/** A start by hand begins anew (`Container.ResetRestartManager`). */
export function forgetRestarts(container: Container): void {
  container.restartCount = 0;
  container.restartDelayUs = 0;
  container.restartCanceled = false;
  container.hasBeenManuallyStopped = false;
}

/**
 * `RestartManager.ShouldRestart`. Only `unless-stopped` asks whether somebody sent it a signal; to the
 * others it matters whether that was the signal that stops it, which cancels.
 */
export function wantsRestart(container: Container): boolean {
  const { Name: name, MaximumRetryCount: max } = container.hostConfig.RestartPolicy;
  if (name === 'always') return true;
  if (name === 'unless-stopped') return !container.hasBeenManuallyStopped;
  if (name !== 'on-failure' || container.exitCode === 0) return false;
  return max === 0 || container.restartCount < max;
}

/** Counts the restart that is to come, and tells how long it has to wait. */
export function delayOfRestart(container: Container, ranUs: number): number {
  const { restartDelayUs: last } = container;
  const next = last === 0 || ranUs >= FORGET_US ? DELAY_US : last * 2;
  container.restartDelayUs = Math.min(next, DELAY_MAX_US);
  container.restartCount++;
  return container.restartDelayUs;
}
