import { afterEach, expect, test, vi } from 'vitest';
import type { ClusterUpdate, SimulatedHost } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { PageMachines } from './page-machines.ts';

afterEach(() => void vi.useRealTimers());

test('a lab is verified against the current state, however late it arrives', async () => {
  vi.useFakeTimers();
  let tell: (update: Partial<ClusterUpdate>) => void;
  let now = 0;
  const host = {
    subscribe: (listener: typeof tell) => (tell = listener),
    start: async () => undefined,
    clock: async () => ({ now }),
    runTo: async (at: number) => void (now = at),
    async refresh() {
      const update = { clock: { now, speed: 1, paused: true }, screens: {} };
      setTimeout(() => tell(update), 60_000);
    },
  };
  const machines = new PageMachines({} as Lab, () => host as unknown as SimulatedHost);
  const ended = vi.fn<() => void>();
  void machines
    .start(undefined)
    .then(() => machines.runFor(500))
    .then(ended);
  await vi.advanceTimersByTimeAsync(119_000);
  expect(ended).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(2000);
  expect([ended.mock.calls.length, machines.now]).toEqual([1, 500]);
});
