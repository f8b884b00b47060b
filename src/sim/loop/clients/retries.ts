/** The timeout and retries of the `chaos traffic` clients, for simulated and real clusters alike. */
import { MAX_BACKOFF_US, type FailureReason, type TrafficTarget } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';

export const TIMEOUT_US = 2 * SECOND_US;

export interface ClientSettings {
  /** How long the client waits for each attempt. */
  readonly timeoutUs: number;
  readonly retries: number;
  readonly backoffUs: number;
}

export function clientSettings({
  timeoutUs = TIMEOUT_US,
  retries = 0,
  backoffUs = 0,
}: Pick<TrafficTarget, keyof ClientSettings>): ClientSettings {
  return { timeoutUs, retries, backoffUs };
}

/** The wait before the next attempt; undefined if the client gives up. A retry won't fix an invalid response. */
export function retryDelayUs(
  { retries, backoffUs }: ClientSettings,
  attempts: number,
  reason: FailureReason,
): number | undefined {
  if (attempts > retries || reason === 'invalid') return undefined;
  return Math.min(MAX_BACKOFF_US, backoffUs * (1 << (attempts - 1)));
}
