import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Sandbox } from '../../../host/index.ts';
import { whileResting } from './unasked-trial.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/** A test of three steps, of which the user interrupts the very first. */
function interrupted(isWanted: () => boolean) {
  const log: string[] = [];
  const copy = {
    step: () => {
      if (log.push('step') === 1) dispatchEvent(new Event('keydown'));
      return Promise.resolve({});
    },
    close: () => Promise.resolve(void log.push('close')),
  } as unknown as Sandbox;
  const result = whileResting({ sandbox: () => copy }, isWanted, async (host) => {
    const sandbox = await host.sandbox();
    try {
      for (let i = 0; i < 3; i++) await sandbox.step({});
      return 'fix';
    } finally {
      await sandbox.close();
    }
  });
  return { log, result };
}

test('a key frees the cluster, and the test starts over after a rest, if it is still wanted', async () => {
  const { log, result } = interrupted(() => true);
  await vi.advanceTimersByTimeAsync(500);
  expect(log).toEqual(['step', 'close']);
  await vi.advanceTimersByTimeAsync(500);
  expect([await result, log.length]).toEqual(['fix', 6]);

  let isWanted = true;
  const outdated = interrupted(() => isWanted);
  await vi.advanceTimersByTimeAsync(500);
  isWanted = false;
  await vi.advanceTimersByTimeAsync(500);
  expect([await outdated.result, outdated.log]).toEqual([undefined, ['step', 'close']]);
});
